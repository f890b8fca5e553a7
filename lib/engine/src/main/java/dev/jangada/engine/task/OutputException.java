package dev.jangada.engine.task;

/** Thrown when a record cannot be written in the job's output format. Not retryable. */
public final class OutputException extends TaskException {

    /** Creates an exception. The message should show the record. */
    public OutputException(String message) {
        super(message, null, /* retryable= */ false);
    }
}
