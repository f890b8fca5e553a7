package dev.jangada.engine.task;

import java.io.IOException;

/** Converts an {@link IOException} into the matching task failure. */
public final class IoFailures {

    private IoFailures() {}

    /**
     * Converts a failure. An interrupt closes open channels, so a failure on an interrupted thread counts as a
     * cancellation.
     */
    public static TaskException of(IOException failure) {
        return Thread.currentThread().isInterrupted()
                ? new TaskCancelledException("the attempt was interrupted")
                : new TaskIoException(failure);
    }
}
