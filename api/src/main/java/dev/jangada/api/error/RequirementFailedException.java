package dev.jangada.api.error;

/**
 * Says that a job's data has failed a check of {@link dev.jangada.api.DataSet#require}, or has more bad rows than its
 * reader allows. The job is not retried and publishes nothing. This is the cause of the client's
 * {@code JobFailedException}, and {@code jangada run} exits with 9.
 */
public final class RequirementFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /**
     * Creates the exception.
     *
     * @param message the name of the check, and the values that have failed it
     */
    public RequirementFailedException(String message) {
        super(message);
    }
}
