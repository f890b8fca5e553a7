/** TODO describe this package. */
@NullMarked
package dev.jangada.api.function;

import org.jspecify.annotations.NullMarked;
