package dev.jangada.master.replication;

import dev.jangada.core.Limits;
import dev.jangada.core.decide.StateQuota;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that a master's heap can hold the smallest {@linkplain StateQuota memory quota}. */
public final class HeapCheck {
    private static final Logger LOG = LoggerFactory.getLogger(HeapCheck.class);
    private static final int SHIFT_TO_MIB = 20;

    static final long MIN_HEAP_BYTES = StateQuota.HEAP_PER_QUOTA * Limits.MIN_QUOTA_BYTES;

    /** A JVM reports slightly less than -Xmx. */
    private static final long HEAP_MIB_ADVISED = 256;

    private HeapCheck() {}

    /** Returns the maximum heap size of this process. */
    public static long heapBytes() {
        return Runtime.getRuntime().maxMemory();
    }

    /** Returns an error message if a heap of {@code bytes} is too small, and otherwise empty. */
    public static Optional<String> problem(long bytes) {
        return bytes >= MIN_HEAP_BYTES
                ? Optional.empty()
                : Optional.of("this master has a heap of " + (bytes >> SHIFT_TO_MIB)
                        + " MiB, and jobs may need more than that: " + remedy(HEAP_MIB_ADVISED));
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

    /** Returns what to do about a heap that has run out. */
    static String remedy() {
        return remedy(Math.max(HEAP_MIB_ADVISED, 2 * (heapBytes() >> SHIFT_TO_MIB)));
    }

    private static String remedy(long mebibytes) {
        return "start it with JANGADA_JAVA_OPTS=-Xmx" + mebibytes + "m or more; its data is intact";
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
