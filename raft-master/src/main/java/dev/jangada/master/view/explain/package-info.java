/** TODO describe this package. */
@NullMarked
package dev.jangada.master.view.explain;

import org.jspecify.annotations.NullMarked;
