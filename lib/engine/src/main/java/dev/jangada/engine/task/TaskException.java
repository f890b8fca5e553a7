package dev.jangada.engine.task;

import org.jspecify.annotations.Nullable;

/** The base class for failures of a task attempt. Users see the message, so it should name the problem and the fix. */
public abstract class TaskException extends Exception {

    private final boolean retryable;

    /** Creates an exception with a message and an optional cause. */
    protected TaskException(String message, @Nullable Throwable cause, boolean retryable) {
        super(message, cause);
        this.retryable = retryable;
    }

    /** Returns whether another attempt, possibly on another worker, may succeed. */
    public final boolean retryable() {
        return retryable;
    }
}
