package dev.jangada.client;

import org.jspecify.annotations.Nullable;

/** A path of a job does not mean the same on the client and on all workers. The message names the hosts and the remedy. */
public final class PathMismatchException extends JangadaException {
    private static final long serialVersionUID = 1L;

    /** Creates one with a message for the user. */
    public PathMismatchException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    public boolean retryable() {
        return false;
    }
}
