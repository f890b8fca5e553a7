package dev.jangada.core.policy;

import dev.jangada.core.AttemptId;
import java.util.Optional;

/**
 * The progress of a live attempt, as observed by the current leader. Times come from the leader's monotonic clock, so a
 * jump of the wall clock creates no stragglers.
 *
 * @param fraction the current progress, from 0 to 1
 * @param firstFraction the progress when the leader started to observe the attempt
 * @param watchedMillis how long the leader has observed the attempt in a slot; 0 while it is queued
 * @param idleMillis how long the attempt had made no progress at its worker's last report; {@link Liveness} handles
 *     workers that stop reporting
 */
public record AttemptActivity(double fraction, double firstFraction, long watchedMillis, long idleMillis) {
    /** Looks up the activity of an attempt. The result is empty if the leader has not observed it yet. */
    @FunctionalInterface
    public interface Source {
        Optional<AttemptActivity> of(AttemptId attempt);
    }

    /** Returns whether a reduce attempt is still fetching its input, which is the first half of its progress. */
    boolean isInFetchPhase() {
        return fraction < 0.5;
    }

    /** Returns the progress per millisecond during the observed time, as in the LATE scheduler. */
    double rate() {
        return Math.max(0, fraction - firstFraction) / Math.max(1, watchedMillis);
    }

    /**
     * Estimates the remaining time from the rate, as in the LATE scheduler. It is infinite if there was no progress.
     */
    double remainingMillis() {
        double rate = rate();
        return rate == 0 ? Double.POSITIVE_INFINITY : Math.max(0, 1 - fraction) / rate;
    }
}
