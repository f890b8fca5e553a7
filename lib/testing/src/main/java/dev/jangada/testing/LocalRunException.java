package dev.jangada.testing;

import dev.jangada.planner.transform.Throwables;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a job fails in a {@link LocalRun}, or when its result depends on how it is executed. A failure has the
 * same message as on a cluster. If user code threw an exception, that exception is the cause.
 */
public final class LocalRunException extends RuntimeException {

    LocalRunException(String message) {
        super(message);
    }

    LocalRunException(String message, @Nullable Throwable cause) {
        super(message, cause == null ? null : Throwables.readable(cause));
    }
}
