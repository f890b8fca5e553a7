package dev.jangada.api.error;

/**
 * Reports a mistake in a job's definition or arguments, or a record that does not match the definition. The
 * message is shown to the user as it is, so it should say what is wrong and how to fix it.
 */
public final class JobDefinitionException extends RuntimeException {
    /**
     * Creates an exception with a message.
     *
     * @param message the problem and how to fix it
     */
    public JobDefinitionException(String message) {
        super(message);
    }

    /**
     * Creates an exception with a message and a cause.
     *
     * @param message the problem and how to fix it
     * @param cause the underlying exception
     */
    public JobDefinitionException(String message, Throwable cause) {
        super(message, cause);
    }
}
