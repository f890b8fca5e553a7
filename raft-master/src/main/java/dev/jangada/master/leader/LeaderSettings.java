package dev.jangada.master.leader;

import dev.jangada.core.policy.Retention;
import java.time.Duration;

/**
 * The timeouts and limits of a leader.
 *
 * @param lease how long a worker may be silent before it is suspected
 * @param detachedGrace how long a worker whose stream broke has to reconnect before it is suspected
 * @param heartbeat the interval at which an idle worker reports
 * @param tick the interval at which time-based policies run
 * @param waitingCommands the maximum number of client commands that may be pending
 * @param retention how long finished jobs and departed workers are kept
 * @param isSchedulingStopped whether the leader assigns no tasks, apart from the cleanup of cancelled and failed jobs
 */
public record LeaderSettings(
        Duration lease,
        Duration detachedGrace,
        Duration heartbeat,
        Duration tick,
        int waitingCommands,
        Retention retention,
        boolean isSchedulingStopped) {
    /** The defaults, which suit both a cluster and a single machine. */
    public static final LeaderSettings DEFAULT = new LeaderSettings(
            Duration.ofSeconds(5),
            Duration.ofSeconds(2),
            Duration.ofSeconds(1),
            Duration.ofMillis(200),
            10_000,
            Retention.DEFAULT,
            false);

    public LeaderSettings {
        if (heartbeat.multipliedBy(2).compareTo(lease) > 0) {
            throw new IllegalArgumentException(
                    "the lease of " + lease + " must be at least twice the heartbeat of " + heartbeat);
        }
    }

    /** Returns a copy that keeps finished jobs for {@code time}. */
    public LeaderSettings keepingJobsFor(Duration time) {
        return new LeaderSettings(
                lease,
                detachedGrace,
                heartbeat,
                tick,
                waitingCommands,
                retention.keepingJobsFor(time.toMillis()),
                isSchedulingStopped);
    }

    /** Returns a copy that stops scheduling, or does not. */
    public LeaderSettings withSchedulingStopped(boolean isStopped) {
        return new LeaderSettings(lease, detachedGrace, heartbeat, tick, waitingCommands, retention, isStopped);
    }

    /** Returns a copy in which workers have {@code factor} times as long to answer. Heartbeats stay as frequent. */
    public LeaderSettings scaled(int factor) {
        return new LeaderSettings(
                lease.multipliedBy(factor),
                detachedGrace.multipliedBy(factor),
                heartbeat,
                tick,
                waitingCommands,
                retention,
                isSchedulingStopped);
    }

    /** Returns the factor by which these timeouts exceed the defaults. It is at least 1. */
    public int scale() {
        return (int) Math.max(1, lease.dividedBy(DEFAULT.lease));
    }

    /** Returns how long a new leader waits for the workers: 10 s by default. A busy worker may need several Hellos. */
    Duration electionGrace() {
        return lease.multipliedBy(2);
    }

    /**
     * Returns the least time that a job waits for the outputs of a suspected worker: 9.5 s by default. A pause of 10 s
     * then repeats no finished task, and a worker that is really gone costs less than 10 s more.
     */
    Duration minOutputWait() {
        return lease.multipliedBy(19).dividedBy(10);
    }

    /** Returns the most time that a job waits for those outputs: 2 minutes by default, like Spark for an executor. */
    Duration maxOutputWait() {
        return lease.multipliedBy(24);
    }
}
