/** TODO describe this package. */
@NullMarked
package dev.jangada.core.value;

import org.jspecify.annotations.NullMarked;
