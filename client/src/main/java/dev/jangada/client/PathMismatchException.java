package dev.jangada.client;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a path does not refer to the same files on the client and on all workers. The message names the hosts and
 * suggests a fix.
 */
public final class PathMismatchException extends JangadaException {
    /**
     * Creates the exception.
     *
     * @param message a message for the user
     * @param cause the underlying error, or null
     */
    public PathMismatchException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
