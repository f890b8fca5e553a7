package dev.jangada.engine.task;

/**
 * Thrown when a job's code or data breaks a rule that correct output depends on. Not retryable, because another attempt
 * would fail in the same way.
 */
public final class JobContractException extends TaskException {

    /** Creates an exception. The message should say how to fix the job. */
    public JobContractException(String message) {
        super(message, null, /* retryable= */ false);
    }
}
