package dev.jangada.engine;

import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;

/** Computes the results of one key after another in a reduce task. Owned by the task's thread. */
interface GroupReducer {
    /**
     * Reads the values of the current group, and emits its results.
     *
     * @throws Exception if user code throws it. A failure of the engine is also recorded in the task's latch
     */
    void reduce(GroupCursor groups) throws Exception;

    /** Moves to the next value of a group. A failure goes through the latch, so that it is not blamed on user code. */
    static boolean nextValue(GroupCursor groups, FailureLatch latch) {
        try {
            return groups.nextValue();
        } catch (IOException e) {
            throw latch.record(e);
        } catch (TaskException e) {
            throw latch.record(e);
        }
    }
}
