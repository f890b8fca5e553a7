/** TODO describe this package. */
@NullMarked
package dev.jangada.api.internal.codec;

import org.jspecify.annotations.NullMarked;
