package dev.jangada.testing;

import dev.jangada.planner.transform.Throwables;
import org.jspecify.annotations.Nullable;

/**
 * A program failed, or does not give the same result however it is run. The message says in one sentence what a failed job would
 * say; the cause is what the program's code threw, if it did.
 */
public final class LocalRunException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    LocalRunException(String message) {
        super(message);
    }

    LocalRunException(String message, @Nullable Throwable cause) {
        super(message, cause == null ? null : Throwables.readable(cause));
    }
}
