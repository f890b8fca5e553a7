package dev.jangada.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A storage operation failed. The message is shown to users, and names the file and the remedy. {@link #retryable()}
 * says whether the same call may succeed later or on another worker.
 */
public final class StorageException extends IOException {

    private static final long serialVersionUID = 1L;

    private final boolean retryable;

    private StorageException(String message, @Nullable Throwable cause, boolean retryable) {
        super(message, cause);
        this.retryable = retryable;
    }

    /** Returns a failure that retrying will not fix. */
    public static StorageException permanent(String message) {
        return new StorageException(message, null, false);
    }

    /** Returns a failure that retrying will not fix, with its cause. */
    public static StorageException permanent(String message, @Nullable Throwable cause) {
        return new StorageException(message, cause, false);
    }

    /** Returns a failure that may not recur on a retry, possibly on another worker. */
    public static StorageException temporary(String message, @Nullable Throwable cause) {
        return new StorageException(message, cause, true);
    }

    /** Returns whether a retry, possibly on another worker, may succeed. */
    public boolean retryable() {
        return retryable;
    }
}
