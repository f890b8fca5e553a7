package dev.jangada.worker.local;

import org.jspecify.annotations.Nullable;

/** A worker cannot use its directory. The message is shown to the user and includes the remedy. */
public final class WorkerDirectoryException extends Exception {

    /** Creates an exception with a user-facing message. */
    public WorkerDirectoryException(String message) {
        this(message, null);
    }

    /** Creates an exception with a user-facing message and a cause. */
    public WorkerDirectoryException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
