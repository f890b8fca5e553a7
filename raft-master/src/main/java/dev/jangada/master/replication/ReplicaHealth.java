package dev.jangada.master.replication;

import java.time.Duration;

/**
 * Shows whether a master that answers can also work.
 *
 * @param diskWait how long writes have typically waited for its disk in about the last ten seconds
 * @param diskStall the age of its oldest unfinished write
 * @param loopStall how long its leader loop has not finished a round
 */
public record ReplicaHealth(Duration diskWait, Duration diskStall, Duration loopStall) {
    /** A leader loop that has not finished a round for this long is stuck. It normally finishes five per second. */
    public static final Duration LOOP_STALLED = Duration.ofSeconds(20);

    public static final ReplicaHealth UNKNOWN = new ReplicaHealth(Duration.ZERO, Duration.ZERO, Duration.ZERO);
}
