/** Decoding of input files that are not plain text or records, known by their first bytes: compression and wide characters. */
@NullMarked
package dev.jangada.engine.decode;

import org.jspecify.annotations.NullMarked;
