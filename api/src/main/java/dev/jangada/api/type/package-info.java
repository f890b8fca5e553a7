/** TODO describe this package. */
@NullMarked
package dev.jangada.api.type;

import org.jspecify.annotations.NullMarked;
