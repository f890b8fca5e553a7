package dev.jangada.master.replication;

import dev.jangada.core.Limits;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that a master's heap can hold the largest replicated state that the cluster allows. Without the limit and this
 * check:
 *
 * <ol>
 *   <li>A client submits hundreds of large jobs, each within the limits for one job.
 *   <li>Every master applies them and runs out of memory.
 *   <li>Every master restarts, reads the same state, and runs out of memory again.
 * </ol>
 *
 * <p>The limit is a constant, because all masters must refuse the same jobs. A share of the smallest heap would have to
 * be agreed on, and would shrink when a smaller master joins.
 */
public final class HeapCheck {
    private static final Logger LOG = LoggerFactory.getLogger(HeapCheck.class);
    private static final int SHIFT_TO_MIB = 20;

    /**
     * Room for the state, the log entries that carry it, and a snapshot being written. A JVM reports slightly less than
     * -Xmx.
     */
    static final long MIN_HEAP_BYTES = 3 * Limits.STATE_BYTES;

    private static final long HEAP_MIB_ADVISED = (4 * Limits.STATE_BYTES) >> SHIFT_TO_MIB;

    private HeapCheck() {}

    /** Returns an error message if a heap of {@code bytes} is too small, and otherwise empty. */
    public static Optional<String> problem(long bytes) {
        return bytes >= MIN_HEAP_BYTES
                ? Optional.empty()
                : Optional.of("this master has a heap of " + (bytes >> SHIFT_TO_MIB)
                        + " MiB, and jobs may need more than that: " + remedy());
    }

    /**
     * Makes the process exit when any thread dies of an OutOfMemoryError, so that it does not keep running half broken.
     */
    public static void endWhenExhausted(FatalErrorHandler fatal) {
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {
            LOG.error("thread {} died of an uncaught exception", thread.getName(), thrown);
            if (isExhausted(thrown)) {
                fatal.end(FatalErrorHandler.OUT_OF_MEMORY, remedy(), thrown);
            }
        });
    }

    static String remedy() {
        return "start it with JANGADA_JAVA_OPTS=-Xmx" + HEAP_MIB_ADVISED + "m or more; its data is intact";
    }

    static boolean isExhausted(@Nullable Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }
}
