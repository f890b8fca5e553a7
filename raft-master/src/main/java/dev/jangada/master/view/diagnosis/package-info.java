/** TODO describe this package. */
@NullMarked
package dev.jangada.master.view.diagnosis;

import org.jspecify.annotations.NullMarked;
