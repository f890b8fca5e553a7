/**
 * Encodes the components of records as order-preserving bytes, and converts them to and from tab-separated
 * columns. This package is not part of the API.
 *
 * <p>The encodings are stored in named data sets, so a change needs a new baseline. The package does not depend on
 * {@code dev.jangada.api.type}, which assembles its codecs.
 */
@NullMarked
package dev.jangada.api.internal.codec;

import org.jspecify.annotations.NullMarked;
