/** TODO describe this package. */
@NullMarked
package dev.jangada.api.error;

import org.jspecify.annotations.NullMarked;
