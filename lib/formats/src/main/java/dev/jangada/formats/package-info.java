/**
 * The built-in file formats: text, TSV, fixed-length records and whole files.
 *
 * <p>The engine and {@code LocalRun} both call these classes, so they cannot disagree about a format. The package
 * depends only on the API. Storage access, decompression and the planning of splits belong to the engine.
 *
 * <p>A format reads a file correctly or rejects it with a {@link dev.jangada.api.format.FormatException}. It decodes a
 * file only by signatures that the file declares, such as a byte order mark, and never by statistics about its content.
 *
 * <p>Jobs do not use this package directly. They call {@code readText}, {@code writeText} and similar methods.
 */
@NullMarked
package dev.jangada.formats;

import org.jspecify.annotations.NullMarked;
