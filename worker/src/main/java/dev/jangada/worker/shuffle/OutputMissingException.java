package dev.jangada.worker.shuffle;

import dev.jangada.engine.task.TaskException;

/** A map output that a reduce attempt needs is being recomputed. The attempt releases its slot. */
public final class OutputMissingException extends TaskException {

    /** Creates an exception for the given map task. */
    public OutputMissingException(int map) {
        super("the output of map task " + map + " is being recomputed", null, /* retryable= */ true);
    }
}
