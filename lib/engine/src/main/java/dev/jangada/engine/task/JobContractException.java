package dev.jangada.engine.task;

/**
 * The job's code or data break a rule that the engine relies on, so that its output would be wrong. Another attempt would meet the
 * same, so there is none.
 */
public final class JobContractException extends TaskException {

    private static final long serialVersionUID = 1L;

    /** With a sentence that says what to do. */
    public JobContractException(String message) {
        super(message, null);
    }

    /** The sum of a key, named by the argument, left the range of a long. */
    public static JobContractException sumTooLarge(String key) {
        return new JobContractException("the sum of " + key + " leaves the range of a long, from " + Long.MIN_VALUE
                + " to " + Long.MAX_VALUE + ": add smaller numbers, or numbers of another type with reduce(...)");
    }

    @Override
    public boolean retryable() {
        return false;
    }
}
