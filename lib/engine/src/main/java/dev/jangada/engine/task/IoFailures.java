package dev.jangada.engine.task;

import java.io.IOException;

/** Classifies failures of input and output for a task. */
public final class IoFailures {

    private IoFailures() {}

    /** An interrupt closes files under their readers, so what follows an interrupt is a cancellation. */
    public static TaskException of(IOException failure) {
        return Thread.currentThread().isInterrupted()
                ? new TaskCancelledException("the attempt was interrupted")
                : new TaskIoException(failure);
    }
}
