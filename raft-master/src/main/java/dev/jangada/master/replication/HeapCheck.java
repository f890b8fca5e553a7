package dev.jangada.master.replication;

import dev.jangada.core.Limits;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that a master's heap can hold what the cluster may put into the replicated state. The bound is the same on all
 * masters, so one with less memory would end when jobs come near it, and again at each start.
 */
public final class HeapCheck {
    private static final Logger LOG = LoggerFactory.getLogger(HeapCheck.class);
    private static final int SHIFT_TO_MIB = 20;

    /** The state, the log entries that carry it, and a snapshot on its way. A JVM counts a little less than its -Xmx. */
    static final long MIN_HEAP_BYTES = 3 * Limits.STATE_BYTES;

    private static final long HEAP_MIB_ADVISED = (4 * Limits.STATE_BYTES) >> SHIFT_TO_MIB;

    private HeapCheck() {}

    /** What is wrong with a heap of {@code bytes}, in a sentence with the remedy; empty if it is large enough. */
    public static Optional<String> problem(long bytes) {
        return bytes >= MIN_HEAP_BYTES
                ? Optional.empty()
                : Optional.of("this master has a heap of " + (bytes >> SHIFT_TO_MIB)
                        + " MiB, and jobs may need more than that: " + remedy());
    }

    /** Ends this process when a thread is gone for want of memory: the rest would answer half of what it is asked. */
    public static void endWhenExhausted(FatalErrorHandler fatal) {
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {
            LOG.error("thread {} has ended", thread.getName(), thrown);
            if (isExhausted(thrown)) {
                fatal.end(FatalErrorHandler.OUT_OF_MEMORY, remedy(), thrown);
            }
        });
    }

    static String remedy() {
        return "start it with JANGADA_JAVA_OPTS=-Xmx" + HEAP_MIB_ADVISED + "m or more; its data is whole";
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
