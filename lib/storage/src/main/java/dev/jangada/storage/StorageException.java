package dev.jangada.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A storage operation failed. The message is shown to users, and names the file and the remedy. {@link #retryable()}
 * says whether the same call may succeed later or on another worker.
 */
public final class StorageException extends IOException {

    private final boolean retryable;
    private final boolean isFull;

    private StorageException(String message, @Nullable Throwable cause, boolean retryable, boolean isFull) {
        super(message, cause);
        this.retryable = retryable;
        this.isFull = isFull;
    }

    /** Returns a failure that retrying will not fix. */
    public static StorageException permanent(String message) {
        return new StorageException(message, null, false, false);
    }

    /** Returns a failure that retrying will not fix, with its cause. */
    public static StorageException permanent(String message, @Nullable Throwable cause) {
        return new StorageException(message, cause, false, false);
    }

    /** Returns a failure that may not recur on a retry, possibly on another worker. */
    public static StorageException temporary(String message, @Nullable Throwable cause) {
        return new StorageException(message, cause, true, false);
    }

    /** Returns a failure that lasts until someone frees space or raises a quota. */
    public static StorageException full(String message, @Nullable Throwable cause) {
        return new StorageException(message, cause, true, true);
    }

    /** Returns whether the storage is out of space, so that an immediate retry is unlikely to help. */
    public boolean isFull() {
        return isFull;
    }

    /** Returns whether a retry, possibly on another worker, may succeed. */
    public boolean retryable() {
        return retryable;
    }
}
