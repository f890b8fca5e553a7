package dev.jangada.engine.task;

/**
 * Thrown when a job's code or data breaks a rule that correct output depends on. Not retryable, because another attempt
 * would fail in the same way.
 */
public final class JobContractException extends TaskException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception. The message should say how to fix the job. */
    public JobContractException(String message) {
        super(message, null);
    }

    /** Returns the exception for a sum that overflows. {@code key} describes the key in the message. */
    public static JobContractException sumTooLarge(String key) {
        return new JobContractException("the sum of " + key + " overflows a long, whose range is " + Long.MIN_VALUE
                + " to " + Long.MAX_VALUE + ": add smaller numbers, or use reduce(...) with another type");
    }

    @Override
    public boolean retryable() {
        return false;
    }
}
