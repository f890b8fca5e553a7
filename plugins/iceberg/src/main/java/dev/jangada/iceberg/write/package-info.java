/**
 * Writes data files for a table, and commits them exactly once.
 *
 * <p>Invariant: a snapshot is added only on top of a history that reaches back to the job's start, and lacks its tag.
 */
@NullMarked
package dev.jangada.iceberg.write;

import org.jspecify.annotations.NullMarked;
