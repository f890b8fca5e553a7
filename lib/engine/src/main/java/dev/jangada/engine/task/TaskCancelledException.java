package dev.jangada.engine.task;

/** Thrown when an attempt is cancelled or interrupted. */
public final class TaskCancelledException extends TaskException {

    /** Creates an exception with the reason for the cancellation. */
    public TaskCancelledException(String message) {
        super(message, null, /* retryable= */ false);
    }
}
