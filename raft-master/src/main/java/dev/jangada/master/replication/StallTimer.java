package dev.jangada.master.replication;

import java.time.Duration;

/** Measures how long an index has not advanced although it should. The caller supplies the time. Not thread-safe. */
public final class StallTimer {
    private long index = Long.MIN_VALUE;
    private long movedNanos;
    private long reportedNanos;

    public StallTimer(long nowNanos) {
        this.movedNanos = nowNanos;
        this.reportedNanos = nowNanos;
    }

    /** Returns true once per {@code timeout} for as long as {@code indexNow} should move but does not. */
    public boolean isStalled(long indexNow, boolean shouldMove, Duration timeout, long nowNanos) {
        if (indexNow != index || !shouldMove) {
            index = indexNow;
            movedNanos = nowNanos;
            reportedNanos = nowNanos;
        }
        boolean isDue = nowNanos - reportedNanos >= timeout.toNanos();
        if (isDue) {
            reportedNanos = nowNanos;
        }
        return isDue;
    }

    /** Returns the time since the index last moved, or had no reason to. */
    public Duration stalledFor(long nowNanos) {
        return Duration.ofNanos(nowNanos - movedNanos);
    }
}
