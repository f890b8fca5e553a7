package dev.jangada.worker.job;

import dev.jangada.engine.source.InputPattern;
import dev.jangada.storage.HostName;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** This worker does not see the files that the job's planner saw. Another worker may. */
public final class UnsharedPathException extends IOException {
    static final String REMEDY = " Mount one shared file system at the same path on all workers.";

    public UnsharedPathException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Returns the failure for an input that this worker cannot read.
     *
     * @param detail a further sentence with a space before it, or nothing
     */
    static IOException ofMissing(
            InputPattern input, String planner, ExecutorContext context, String detail, StorageException cause) {
        if (cause.retryable()) {
            return cause;
        }
        return new UnsharedPathException(
                "The input " + input.displayName() + " is not shared, or was removed after the job was planned: "
                        + planner + " read it, and " + name(context) + " cannot." + detail + REMEDY
                        + " The error there: " + cause.getMessage(),
                cause);
    }

    static String name(ExecutorContext context) {
        return HostName.ofWorker(context.worker().getWorker(), context.hostId());
    }
}
