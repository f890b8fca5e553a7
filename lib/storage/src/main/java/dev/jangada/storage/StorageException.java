package dev.jangada.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A storage operation failed. The message is shown to users, and names the file and the remedy. {@link #retryable()}
 * says whether the same call may succeed later or on another worker.
 */
public final class StorageException extends IOException {

    private enum Kind {
        PERMANENT,
        OTHER_VERSION,
        TEMPORARY,
        FULL
    }

    private final Kind kind;

    private StorageException(String message, @Nullable Throwable cause, Kind kind) {
        super(message, cause);
        this.kind = kind;
    }

    /** Returns a failure that retrying will not fix. */
    public static StorageException permanent(String message) {
        return new StorageException(message, null, Kind.PERMANENT);
    }

    /** Returns a failure that retrying will not fix, with its cause. */
    public static StorageException permanent(String message, @Nullable Throwable cause) {
        return new StorageException(message, cause, Kind.PERMANENT);
    }

    /** Returns a failure that may not recur on a retry, possibly on another worker. */
    public static StorageException temporary(String message, @Nullable Throwable cause) {
        return new StorageException(message, cause, Kind.TEMPORARY);
    }

    /** Returns a failure that lasts until someone frees space or raises a quota. */
    public static StorageException full(String message, @Nullable Throwable cause) {
        return new StorageException(message, cause, Kind.FULL);
    }

    /**
     * Returns the refusal of a file that this version of Jangada cannot read. The file must not be called damaged,
     * because its owner would delete it.
     *
     * @param evidence what shows that another version wrote it
     */
    public static StorageException otherVersion(String file, String evidence) {
        return new StorageException(
                file + " was written by another version of Jangada (" + evidence
                        + "): keep it, and use the version that wrote it.",
                null,
                Kind.OTHER_VERSION);
    }

    /** Returns whether a file was refused because another version of Jangada wrote it. */
    public boolean isOfOtherVersion() {
        return kind == Kind.OTHER_VERSION;
    }

    /** Returns whether the storage is out of space, so that an immediate retry is unlikely to help. */
    public boolean isFull() {
        return kind == Kind.FULL;
    }

    /** Returns whether a retry, possibly on another worker, may succeed. */
    public boolean retryable() {
        return kind == Kind.TEMPORARY || kind == Kind.FULL;
    }
}
