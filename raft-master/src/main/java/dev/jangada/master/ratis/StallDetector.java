package dev.jangada.master.ratis;

import java.time.Duration;

/** Detects that an index which should advance stands still. Pure: time comes in. Not thread-safe. */
final class StallDetector {
    private final long timeoutNanos;
    private long index = Long.MIN_VALUE;
    private long sinceNanos;

    StallDetector(Duration timeout, long nowNanos) {
        this.timeoutNanos = timeout.toNanos();
        this.sinceNanos = nowNanos;
    }

    /** True when {@code indexNow} has not moved for the time of patience though it should, and then again after each such time. */
    boolean isStalled(long indexNow, boolean shouldMove, long nowNanos) {
        boolean isWell = indexNow != index || !shouldMove;
        boolean isDue = nowNanos - sinceNanos >= timeoutNanos;
        if (isWell || isDue) {
            sinceNanos = nowNanos;
        }
        index = indexNow;
        return !isWell && isDue;
    }
}
