/** TODO describe this package. */
@NullMarked
package dev.jangada.core.lifecycle;

import org.jspecify.annotations.NullMarked;
