package dev.jangada.storage;

import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * Reports the retries and the progress of storage operations to the attempt that caused them. All attempts in a process
 * share the storage clients, so the listener is thread-local. Thread-safe.
 */
public final class StorageRetries {

    /** The reason for a retry. */
    public enum Cause {
        /** The store asked the client to slow down. */
        THROTTLED,
        /** The connection broke, or the store had an internal error. */
        FAILED
    }

    /** Receives retries and progress. May be called from any thread. */
    @FunctionalInterface
    public interface Listener {
        /** Called before the pause that precedes a retry. */
        void retrying(Cause cause, Duration pause);

        /** Called when an operation completes, which shows that the storage is not hung. */
        default void progressed() {}
    }

    private static final ThreadLocal<Listener> OF_THREAD = ThreadLocal.withInitial(() -> (cause, pause) -> {});

    private StorageRetries() {}

    /** Sets the listener of the current thread, until {@link #end}. */
    public static void begin(Listener listener) {
        OF_THREAD.set(listener);
    }

    /** Removes the listener of the current thread. */
    public static void end() {
        OF_THREAD.remove();
    }

    /** Reports a retry to the current thread's listener. */
    public static void report(Cause cause, Duration pause) {
        OF_THREAD.get().retrying(cause, pause);
    }

    /**
     * Reports a completed operation to the current thread's listener. Long loops over files or bytes must call this, or
     * the attempt times out.
     */
    public static void reportProgress() {
        OF_THREAD.get().progressed();
    }

    /** Wraps work for another thread so that it reports to the current thread's listener. */
    public static <T> Callable<T> onBehalf(Callable<T> work) {
        Listener listener = OF_THREAD.get();
        return () -> {
            begin(listener);
            try {
                return work.call();
            } finally {
                end();
            }
        };
    }
}
