package dev.jangada.engine.task;

/** Thrown when the input is not what the job expects, for example when a record exceeds a limit. Not retryable. */
public final class InputException extends TaskException {

    /** Creates an exception. The message should name the file. */
    public InputException(String message) {
        super(message, null, /* retryable= */ false);
    }
}
