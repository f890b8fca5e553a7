package dev.jangada.worker.executor.child;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Tells a thread that always has work whether other threads keep it from the processors. Owned by that thread. */
final class CpuShare {
    /** A collection or the start of another JVM does not fill a window. */
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** With less than a tenth of a processor, a warm-up would take minutes. */
    private static final int MIN_SHARE = 10;

    private final LongSupplier elapsedNanos;
    private final LongSupplier cpuNanos;
    private long elapsedAtStart;
    private long cpuAtStart;

    /** Starts to measure. The second clock is that of the thread, and is negative if the system has none. */
    CpuShare(LongSupplier elapsedNanos, LongSupplier cpuNanos) {
        this.elapsedNanos = elapsedNanos;
        this.cpuNanos = cpuNanos;
        restart();
    }

    /** Starts a new window. Call it after the thread has waited of its own accord. */
    void restart() {
        elapsedAtStart = elapsedNanos.getAsLong();
        cpuAtStart = cpuNanos.getAsLong();
    }

    /** Returns true if a window has just ended in which the thread had less than a tenth of a processor. */
    boolean isStarved() {
        long elapsed = elapsedNanos.getAsLong() - elapsedAtStart;
        if (elapsed < WINDOW_NANOS) {
            return false;
        }
        boolean isStarved = cpuAtStart >= 0 && (cpuNanos.getAsLong() - cpuAtStart) * MIN_SHARE < elapsed;
        restart();
        return isStarved;
    }
}
