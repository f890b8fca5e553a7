/**
 * Text and byte buffers that avoid copying and decoding.
 *
 * <p>Text sources return {@link Utf8} views of their read buffer. A view is valid only while its record is
 * processed. {@link ByteSink} is the buffer into which types encode values.
 */
@NullMarked
package dev.jangada.api.text;

import org.jspecify.annotations.NullMarked;
