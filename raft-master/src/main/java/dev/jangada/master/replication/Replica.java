package dev.jangada.master.replication;

import com.codahale.metrics.Timer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** This master's copy of the core, with everything that the master needs to run and to describe it. Thread-safe. */
public interface Replica extends ReplicatedCore, MasterGroup, AutoCloseable {
    /**
     * The work of a replica's log.
     *
     * @param syncMedianSeconds the median time to make an entry durable
     * @param syncP99Seconds the 99th percentile of that time
     * @param elections the number of elections that this master has started
     * @param snapshotIndex the log index of the latest snapshot, or 0
     */
    record LogStatistics(double syncMedianSeconds, double syncP99Seconds, long elections, long snapshotIndex) {}

    /** Returns the id of this replica's cluster. */
    String clusterId();

    /** Returns this master's {@linkplain MemberIds member id}. */
    String memberId();

    /** Returns the current log time. See {@link LogClock}. */
    long logMillis();

    /** Returns the index of the last entry in this replica's log, committed or not. */
    long lastIndex();

    /**
     * Returns the hash of this replica's state with its log index. The cost is proportional to the size of the state.
     */
    StateDigest stateDigest();

    /** Returns the times from proposing a log entry to applying it, over the last two seconds. */
    Timer commitTimes();

    LogStatistics statistics();

    /** Returns whether this master's disk and leader loop have been finishing their work. */
    ReplicaHealth health();

    /** Returns this master's last time without a leader, or empty if none has ended. */
    Optional<LeaderlessTime> leaderless();

    /**
     * Makes this master hand over if its leader loop is stuck.
     *
     * @param rounds supplies the number of rounds that the loop has run, or empty if there is no loop; it must not
     *     block
     */
    void watchLeaderLoop(Supplier<OptionalLong> rounds);

    /** Processes another master's handshake, and returns this master's handshake. */
    PeerHandshake answer(PeerHandshake caller);

    @Override
    void close();
}
