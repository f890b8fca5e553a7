package dev.jangada.storage;

import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * Tells an attempt about operations that its storages complete or repeat. Storages and their clients are shared by all attempts of a process, so the
 * thread says whose request it is. Thread-safe.
 */
public final class StorageRetries {

    /** Says why a request is repeated. */
    public enum Cause {
        /** The store has asked for fewer requests. */
        THROTTLED,
        /** The connection broke, or the store had an error of its own. */
        FAILED
    }

    /** Hears of each retry before its pause, from any thread. */
    @FunctionalInterface
    public interface Listener {
        /** A request will be repeated after a pause. */
        void retrying(Cause cause, Duration pause);

        /** An operation is complete, so the storage does not hang. */
        default void progressed() {}
    }

    private static final ThreadLocal<Listener> OF_THREAD = ThreadLocal.withInitial(() -> (cause, pause) -> {});

    private StorageRetries() {}

    /** Reports the retries of this thread to a listener, until {@link #end}. */
    public static void begin(Listener listener) {
        OF_THREAD.set(listener);
    }

    /** Reports the retries of this thread to nobody. */
    public static void end() {
        OF_THREAD.remove();
    }

    /** Reports a retry of this thread. */
    public static void report(Cause cause, Duration pause) {
        OF_THREAD.get().retrying(cause, pause);
    }

    /** Reports that an operation of this thread is complete. Long loops over files or bytes must call this. */
    public static void reportProgress() {
        OF_THREAD.get().progressed();
    }

    /** Work for another thread, whose retries count as those of this one. */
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
