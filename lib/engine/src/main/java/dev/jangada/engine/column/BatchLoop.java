package dev.jangada.engine.column;

import dev.jangada.api.function.Operator;
import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.internal.codec.GeneratedCode;
import dev.jangada.common.type.Selection;
import dev.jangada.planner.transform.StageClasses;

/**
 * Creates the record of each row, and calls the operators. The JIT compiler inlines both into this one small loop, so a
 * record that is only looked at is never allocated. A template for {@link StageClasses}.
 */
final class BatchLoop implements RecordPasser {
    private final GeneratedCode constructor;
    private final Operator<Object, Object> first;
    private final CurrentRow current;

    BatchLoop(GeneratedCode constructor, Operator<Object, Object> first, CurrentRow current) {
        this.constructor = constructor;
        this.first = first;
        this.current = current;
    }

    @Override
    public void pass(Selection selection, int from, int to) throws Exception {
        ColumnVectors vectors = selection.vectors();
        int[] rows = selection.rows();
        for (int i = from; i < to; i++) {
            Object record;
            try {
                record = constructor.call(vectors, null, rows[i]);
            } catch (RuntimeException | Error refused) {
                selection.refuse(i); // The reader calls the constructor again, and reports its failure.
                return;
            }
            current.builtRecords++;
            current.moveTo(selection, i);
            first.accept(record);
            current.check();
        }
    }
}
