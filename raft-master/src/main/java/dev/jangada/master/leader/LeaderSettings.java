package dev.jangada.master.leader;

import dev.jangada.core.policy.Retention;
import java.time.Duration;

/**
 * The timeouts and limits of a leader.
 *
 * @param lease how long a worker may be silent before it is fenced
 * @param detachedGrace how long a worker whose stream broke has to reconnect before it is fenced
 * @param heartbeat the interval at which an idle worker reports
 * @param tick the interval at which time-based policies run
 * @param waitingCommands the maximum number of client commands that may be pending
 * @param retention how long finished jobs and departed workers are kept
 */
public record LeaderSettings(
        Duration lease,
        Duration detachedGrace,
        Duration heartbeat,
        Duration tick,
        int waitingCommands,
        Retention retention) {
    /** The defaults, which suit both a cluster and a single machine. */
    public static final LeaderSettings DEFAULT = new LeaderSettings(
            Duration.ofSeconds(5),
            Duration.ofSeconds(2),
            Duration.ofSeconds(1),
            Duration.ofMillis(200),
            10_000,
            Retention.DEFAULT);

    public LeaderSettings {
        if (heartbeat.multipliedBy(2).compareTo(lease) > 0) {
            throw new IllegalArgumentException(
                    "the lease of " + lease + " must be at least twice the heartbeat of " + heartbeat);
        }
    }

    /** Returns a copy that keeps finished jobs for {@code time}. */
    public LeaderSettings keepingJobsFor(Duration time) {
        return new LeaderSettings(
                lease, detachedGrace, heartbeat, tick, waitingCommands, retention.keepingJobsFor(time.toMillis()));
    }
}
