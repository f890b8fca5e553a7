/**
 * Run files: their format, verified reading, merging and grouping.
 *
 * <p>The format is described in {@code docs/internals/formats/run-file.md}. Records in this package are pairs of byte
 * ranges, and no user code runs here.
 */
@NullMarked
package dev.jangada.engine.run;

import org.jspecify.annotations.NullMarked;
