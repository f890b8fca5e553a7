package dev.jangada.master.ratis.workaround;

import dev.jangada.master.ratis.config.ElectionBackoff;
import dev.jangada.master.ratis.config.RaftSettings;
import dev.jangada.master.ratis.config.RaftTuning;
import java.lang.reflect.Field;
import java.time.Duration;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies an {@link ElectionBackoff} to a running replica. One thread adjusts it, and any thread may read the factor.
 *
 * <p>Only the upper bound of the timeout changes. It limits how long a candidate waits for votes, and a leader for its
 * followers. The lower bound sets the interval of heartbeats, and must stay the same on all masters.
 */
public final class ElectionTimeout {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionTimeout.class);

    /**
     * A timeout is drawn from below its bound, and must outlast the round trips of a vote and of the first heartbeat.
     */
    private static final int ROUND_TRIPS = 4;

    /** The candidate, the voter and the new leader sync their disks about this often in an election. */
    private static final int SYNCS = 8;

    private final RaftServer.Division division;
    private final RaftTuning tuning;
    private final ElectionBackoff backoff;

    /** Ratis 3.3.0 copies its setting into this field once, and has no method that changes it. */
    private final Field upperBound;

    private volatile int factor = 1;

    /** The term that this master led at the last call, or 0. */
    private long ledTerm;

    /** Creates the timeout of a replica, with the bounds of its tuning. */
    public ElectionTimeout(RaftServer.Division division, RaftTuning tuning) {
        this.division = division;
        this.tuning = tuning;
        this.backoff = new ElectionBackoff(division.getInfo().getCurrentTerm());
        try {
            this.upperBound = division.properties().getClass().getDeclaredField("rpcTimeoutMax");
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("this version of Ratis keeps its election timeout in another field", e);
        }
        upperBound.setAccessible(true);
    }

    /** Returns {@code usual} multiplied by the current backoff. All timers that end a term grow with it. */
    public Duration backedOff(Duration usual) {
        return usual.multipliedBy(factor);
    }

    /** Returns by how much the backoff has lengthened the timeout. It covers several round trips of a slow group. */
    public Duration allowance() {
        return tuning.electionTimeoutMax().multipliedBy(factor - 1L);
    }

    /**
     * Records the time in which a majority has answered this master while it had no leader, and that of its own syncs.
     */
    public void measured(Duration roundTrip, Duration sync, long nowNanos) {
        Duration needed = roundTrip.multipliedBy(ROUND_TRIPS).plus(sync.multipliedBy(SYNCS));
        backoff.measured((double) needed.toNanos() / tuning.electionTimeoutMax().toNanos(), nowNanos);
    }

    /** Raises the timeout while the group is too slow for it, and lowers it after a quiet time. */
    public void adjust(long nowNanos) {
        TermIndex applied = division.getStateMachine().getLastAppliedTermIndex();
        boolean leads = division.getInfo().isLeader();
        long term = division.getInfo().getCurrentTerm();
        if (!leads && ledTerm != 0 && ledTerm == term) {
            backoff.steppedDown(nowNanos);
        }
        ledTerm = leads ? term : 0;
        int wanted = backoff.factor(term, applied == null ? 0 : applied.getTerm(), nowNanos);
        if (wanted != factor) {
            factor = wanted;
            apply(term);
        }
    }

    private void apply(long term) {
        TimeDuration bound = RaftSettings.millis(backedOff(tuning.electionTimeoutMax()));
        try {
            upperBound.set(division.properties(), bound);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("this JVM cannot change the election timeout: raise --timeout-scale", e);
        }
        RaftProperties properties = division.getRaftServer().getProperties();
        // A master uses other bounds until it first votes or knows a leader. Ratis reads those for each election.
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties, factor == 1 ? RaftSettings.millis(tuning.firstElectionMax()) : bound);
        RaftSettings.setSnapshotTimeout(properties, tuning, factor);
        LOG.info("election timeout changed master={} term={} max={}", division.getId(), term, bound);
    }
}
