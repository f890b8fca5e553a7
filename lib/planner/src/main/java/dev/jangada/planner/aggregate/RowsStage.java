package dev.jangada.planner.aggregate;

import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.common.type.Selection;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.RowFunction;
import dev.jangada.planner.transform.StageClasses;

/** Stages a value for each of some rows. A template for {@link StageClasses}. */
final class RowsStage implements GroupStates.VectorInput {
    private final RowFunction value;
    private final AccumulatorInput next;
    private final boolean refusesNull;

    RowsStage(RowFunction value, AccumulatorInput next, boolean refusesNull) {
        this.value = value;
        this.next = next;
        this.refusesNull = refusesNull;
    }

    @Override
    @SuppressWarnings("NullAway") // The stage of one aggregate takes null for a missing value.
    public void stage(Selection selection, int from, int count, int at) throws Exception {
        ColumnVectors vectors = selection.vectors();
        int[] rows = selection.rows();
        int i = 0;
        try {
            for (; i < count; i++) {
                Object found = value.at(vectors, rows[from + i]);
                next.stage(refusesNull ? FunctionResults.requireRecord(found) : found, at + i);
            }
        } catch (Throwable e) {
            selection.moveTo(from + i);
            throw e;
        }
    }
}
