package dev.jangada.worker.job;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** This worker does not see the files that the job's planner saw. Another worker may. */
public final class UnsharedPathException extends IOException {
    public UnsharedPathException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
