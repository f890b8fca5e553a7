package dev.jangada.security;

/** Reports certificates or keys that can't be read, written or used, with the remedy. Trying again does not help. */
public final class CredentialsException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public CredentialsException(String message) {
        super(message);
    }

    public CredentialsException(String message, Throwable cause) {
        super(message, cause);
    }
}
