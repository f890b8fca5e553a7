package dev.jangada.master.leader;

import com.codahale.metrics.Meter;

/**
 * Counts this master's decisions as the leader, over all terms since the process started. Thread-safe.
 *
 * @param commands commands decided, including refused ones
 * @param assignments attempts assigned to workers
 */
public record LeaderMeters(Meter commands, Meter assignments) {
    /** Creates meters that start at zero. */
    public LeaderMeters() {
        this(new Meter(), new Meter());
    }
}
