package dev.jangada.master.ratis.config;

import java.time.Duration;

/**
 * The timeouts and sizes of Raft. The values in {@link #cluster} and {@link #single} come from measurements. See
 * docs/internals/formats/log.md for the size limits that depend on each other.
 *
 * @param electionTimeoutMin the lower bound of the randomized election timeout
 * @param electionTimeoutMax the upper bound of the election timeout, before any {@link ElectionBackoff}
 * @param firstElectionMin the lower bound for the first election after a start
 * @param firstElectionMax the upper bound for the first election after a start
 * @param waitAfterStepDown how long a leader that has lost its majority does not stand for election
 * @param scale the value of {@code --timeout-scale}, which the durations of this record already include
 * @param segmentBytes the size of a log segment
 * @param preallocatedBytes the increment by which a segment file grows
 * @param snapshotEntries the number of log entries between snapshots
 * @param retainedSnapshots the number of snapshots to keep
 * @param retainedEntries the number of entries to keep before the latest snapshot, for lagging followers
 * @param snapshotAtStop whether a clean shutdown takes a snapshot
 * @param reconnects when to reconnect to silent masters
 * @param freeSpaceMinBytes the free disk space below which the replica does not start and the watchdog warns
 */
public record RaftTuning(
        Duration electionTimeoutMin,
        Duration electionTimeoutMax,
        Duration firstElectionMin,
        Duration firstElectionMax,
        Duration waitAfterStepDown,
        int scale,
        long segmentBytes,
        long preallocatedBytes,
        long snapshotEntries,
        int retainedSnapshots,
        long retainedEntries,
        boolean snapshotAtStop,
        ReconnectPolicy.Times reconnects,
        long freeSpaceMinBytes) {
    private static final long KIB = 1024;
    private static final long MIB = 1024 * KIB;

    /** Returns the tuning for a group that has, or may grow to, 3 or 5 masters. */
    public static RaftTuning cluster() {
        return new RaftTuning(
                Duration.ofMillis(500),
                Duration.ofMillis(900),
                Duration.ofMillis(200),
                Duration.ofMillis(500),
                Duration.ofSeconds(1),
                1,
                2 * MIB,
                MIB,
                10_000,
                2,
                5_000,
                true,
                ReconnectPolicy.Times.USUAL,
                256 * MIB);
    }

    /** Returns the tuning for a single embedded master. It elects itself immediately. */
    public static RaftTuning single() {
        return new RaftTuning(
                Duration.ofMillis(300),
                Duration.ofMillis(600),
                Duration.ofMillis(1),
                Duration.ofMillis(10),
                Duration.ofSeconds(1),
                1,
                8 * MIB,
                64 * KIB,
                20_000,
                2,
                0,
                false,
                ReconnectPolicy.Times.USUAL,
                64 * MIB);
    }

    /** Returns a copy in which masters wait {@code factor} times as long for each other. */
    public RaftTuning scaled(int factor) {
        return new RaftTuning(
                electionTimeoutMin.multipliedBy(factor),
                electionTimeoutMax.multipliedBy(factor),
                firstElectionMin,
                firstElectionMax,
                waitAfterStepDown.multipliedBy(factor),
                scale * factor,
                segmentBytes,
                preallocatedBytes,
                snapshotEntries,
                retainedSnapshots,
                retainedEntries,
                snapshotAtStop,
                reconnects.scaled(factor),
                freeSpaceMinBytes);
    }

    /** Returns a copy with another snapshot interval. */
    public RaftTuning withSnapshots(SnapshotInterval interval) {
        return withSnapshots(interval.entries(), interval.kept(), interval.segmentBytes(segmentBytes));
    }

    /** Returns a copy that takes a snapshot every {@code entries} entries and keeps {@code kept} entries before it. */
    public RaftTuning withSnapshots(long entries, long kept, long bytesPerSegment) {
        return new RaftTuning(
                electionTimeoutMin,
                electionTimeoutMax,
                firstElectionMin,
                firstElectionMax,
                waitAfterStepDown,
                scale,
                bytesPerSegment,
                Math.min(preallocatedBytes, bytesPerSegment),
                entries,
                retainedSnapshots,
                kept,
                snapshotAtStop,
                reconnects,
                freeSpaceMinBytes);
    }
}
