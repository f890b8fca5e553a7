package dev.jangada.master.ratis;

import java.time.Duration;

/** Detects that an index has stopped advancing although it should. The caller supplies the time. Not thread-safe. */
final class StallDetector {
    private final long timeoutNanos;
    private long index = Long.MIN_VALUE;
    private long sinceNanos;

    StallDetector(Duration timeout, long nowNanos) {
        this.timeoutNanos = timeout.toNanos();
        this.sinceNanos = nowNanos;
    }

    /** Returns true once per timeout period for as long as {@code indexNow} should move but does not. */
    boolean isStalled(long indexNow, boolean shouldMove, long nowNanos) {
        boolean isHealthy = indexNow != index || !shouldMove;
        boolean isDue = nowNanos - sinceNanos >= timeoutNanos;
        if (isHealthy || isDue) {
            sinceNanos = nowNanos;
        }
        index = indexNow;
        return !isHealthy && isDue;
    }
}
