package dev.jangada.cli.cluster;

import org.jspecify.annotations.Nullable;

/** An operation on a local cluster failed. The message tells the user the cause and the fix. */
public final class LocalClusterException extends RuntimeException {

    /** Creates an exception with a message for the user. */
    public LocalClusterException(String message) {
        this(message, null);
    }

    /** Creates an exception with a message for the user and a cause. */
    public LocalClusterException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
