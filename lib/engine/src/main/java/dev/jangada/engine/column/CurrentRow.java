package dev.jangada.engine.column;

import dev.jangada.common.type.Selection;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.join.InputTracker;
import java.io.IOException;

/** Tells the rest of a map task which row of a batch user code is working on. Owned by the task's thread. */
public final class CurrentRow {
    private final InputTracker tracker;
    private final FailureLatch latch;
    private final CancellationCheck cancellation;

    /** The number of the batch's first row among the records of the task. */
    long firstRecord;

    long builtRecords;

    public CurrentRow(InputTracker tracker, FailureLatch latch, CancellationCheck cancellation) {
        this.tracker = tracker;
        this.latch = latch;
        this.cancellation = cancellation;
    }

    void moveTo(Selection selection, int index) {
        selection.moveTo(index);
        tracker.moveTo(firstRecord + selection.batch().taken() - 1);
    }

    /** Ends the task if it is cancelled, or if user code has caught the engine's exception. */
    void check() {
        try {
            if (latch.isSet()) {
                latch.check();
            }
            cancellation.check();
        } catch (IOException e) {
            throw latch.record(e);
        } catch (TaskException e) {
            throw latch.record(e);
        }
    }

    /** Some work of the engine. */
    interface Work {
        void run() throws IOException, TaskException;
    }

    /** Runs work whose failure must not be blamed on a record. */
    void run(Work work) {
        try {
            work.run();
        } catch (IOException e) {
            throw latch.record(e);
        } catch (TaskException e) {
            throw latch.record(e);
        }
    }
}
