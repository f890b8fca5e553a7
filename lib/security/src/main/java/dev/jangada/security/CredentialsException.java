package dev.jangada.security;

/**
 * Thrown when certificates or keys cannot be read, written or used. The message says what to do; a retry does not help.
 */
public final class CredentialsException extends IllegalArgumentException {
    public CredentialsException(String message) {
        super(message);
    }

    public CredentialsException(String message, Throwable cause) {
        super(message, cause);
    }
}
