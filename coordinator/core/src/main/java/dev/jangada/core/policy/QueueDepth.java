package dev.jangada.core.policy;

import dev.jangada.core.Limits;

/**
 * Computes how many attempts a worker may queue in addition to the running ones. The queue should keep the worker busy
 * until the next assignment arrives, without making tasks wait behind a slow one.
 */
public final class QueueDepth {
    /** The approximate time from a report to the next assignment, including replication and a margin. */
    private static final double AHEAD_MILLIS = 60;

    private QueueDepth() {}

    /**
     * Returns how many attempts a worker may hold, running and queued together.
     *
     * @param meanRunMillis the recent mean run time of the stage's attempts; NaN if unknown
     */
    public static int capacity(int slots, double meanRunMillis) {
        if (Double.isNaN(meanRunMillis) || meanRunMillis > AHEAD_MILLIS) {
            return slots;
        }
        double ahead = AHEAD_MILLIS / Math.max(meanRunMillis, AHEAD_MILLIS / Limits.ATTEMPTS_PER_SLOT);
        return slots * Math.min(Limits.ATTEMPTS_PER_SLOT, 1 + (int) ahead);
    }
}
