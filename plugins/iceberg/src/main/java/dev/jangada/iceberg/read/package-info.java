/**
 * Lists the data files of one snapshot, and tells the reader of Parquet what the table knows about each.
 *
 * <p>Invariant: what this package does not support is refused by name when the table is listed.
 */
@NullMarked
package dev.jangada.iceberg.read;

import org.jspecify.annotations.NullMarked;
