package dev.jangada.engine.task;

import dev.jangada.storage.StorageException;
import java.io.IOException;

/** Thrown when a read or write fails, either in the storage or on the worker's local disk. */
public final class TaskIoException extends TaskException {

    /** Wraps a failure. A storage exception keeps its message, and any other is attributed to the worker's disk. */
    public TaskIoException(IOException cause) {
        super(describe(cause), cause, !(cause instanceof StorageException storage) || storage.retryable());
    }

    private static String describe(IOException cause) {
        return cause instanceof StorageException
                ? String.valueOf(cause.getMessage())
                : "I/O error on the worker's disk: " + cause;
    }
}
