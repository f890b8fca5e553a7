package dev.jangada.worker.local;

import org.jspecify.annotations.Nullable;

/** A worker cannot start. The message is shown to the user and includes the remedy. */
public final class WorkerStartException extends Exception {

    /** Creates an exception with a user-facing message. */
    public WorkerStartException(String message) {
        this(message, null);
    }

    /** Creates an exception with a user-facing message and a cause. */
    public WorkerStartException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
