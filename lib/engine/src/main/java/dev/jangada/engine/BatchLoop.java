package dev.jangada.engine;

import dev.jangada.api.function.Operator;
import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.internal.codec.GeneratedCode;
import dev.jangada.common.type.RecordBatch;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.join.InputTracker;

/**
 * Creates each record of a batch, and calls the operators. The JIT compiler inlines both into this one small loop, so a
 * record that is only looked at is never allocated. A template for {@link StageClasses}.
 */
final class BatchLoop implements BatchConsumer {
    private final GeneratedCode constructor;
    private final Operator<Object, Object> first;
    private final InputTracker tracker;
    private final FailureLatch latch;
    private final CancellationCheck cancellation;

    BatchLoop(
            GeneratedCode constructor,
            Operator<Object, Object> first,
            InputTracker tracker,
            FailureLatch latch,
            CancellationCheck cancellation) {
        this.constructor = constructor;
        this.first = first;
        this.tracker = tracker;
        this.latch = latch;
        this.cancellation = cancellation;
    }

    @Override
    public void consume(RecordBatch batch, long number) throws Exception {
        ColumnVectors vectors = batch.vectors();
        long current = number;
        for (int row = batch.nextGoodRow(); row >= 0 && !latch.isSet(); row = batch.nextGoodRow()) {
            Object record;
            try {
                record = constructor.call(vectors, null, row);
            } catch (RuntimeException | Error refused) {
                batch.markBad(row); // The reader calls the constructor again, and reports its failure.
                return;
            }
            batch.advance();
            tracker.moveTo(current++);
            first.accept(record);
            try {
                cancellation.check(); // After every record, because a user function may be slow.
            } catch (TaskException e) {
                throw latch.record(e);
            }
        }
    }
}
