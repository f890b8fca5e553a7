/**
 * Runs the operators of a map task on batches of columns, as far as its {@link dev.jangada.planner.column.ColumnPlan}
 * allows, and creates records for the rest.
 *
 * <p>Which rows come in batches depends on the reader's buffers. A row therefore has the same effect on the output here
 * as it has as a record. Where a pure function fails, the row is left to the reader, and fails again as a record.
 */
@NullMarked
package dev.jangada.engine.column;

import org.jspecify.annotations.NullMarked;
