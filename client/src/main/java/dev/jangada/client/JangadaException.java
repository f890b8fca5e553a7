package dev.jangada.client;

import org.jspecify.annotations.Nullable;

/**
 * The base class of all exceptions that the client throws. The message is written for users: it says what failed, why,
 * and what to do.
 */
public abstract class JangadaException extends RuntimeException {

    /**
     * Creates the exception.
     *
     * @param message a message for the user
     * @param cause the underlying error, or null
     */
    protected JangadaException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Tells whether a retry can help.
     *
     * @return true if the same call may succeed later without any change by the caller; false by default
     */
    public boolean retryable() {
        return false;
    }
}
