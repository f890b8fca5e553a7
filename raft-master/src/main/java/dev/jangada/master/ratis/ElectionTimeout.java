package dev.jangada.master.ratis;

import dev.jangada.master.ratis.config.ElectionBackoff;
import dev.jangada.master.ratis.config.RaftTuning;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies an {@link ElectionBackoff} to a running replica. Owned by the thread of the {@link ReplicaWatchdog}.
 *
 * <p>Only the upper bound of the timeout changes. It limits how long a candidate waits for votes, and a leader for its
 * followers. The lower bound sets the interval of heartbeats, and must stay the same on all masters.
 */
final class ElectionTimeout {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionTimeout.class);

    private final RaftServer.Division division;
    private final RaftTuning tuning;
    private final ElectionBackoff backoff;

    /** Ratis 3.3.0 copies its setting into this field once, and has no method that changes it. */
    private final Field upperBound;

    private int factor = 1;

    ElectionTimeout(RaftServer.Division division, RaftTuning tuning) {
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

    /** Raises the timeout if elections keep failing, and lowers it after a quiet time. */
    void adjust(long nowNanos) {
        TermIndex applied = division.getStateMachine().getLastAppliedTermIndex();
        long term = division.getInfo().getCurrentTerm();
        int wanted = backoff.factor(term, applied == null ? 0 : applied.getTerm(), nowNanos);
        if (wanted == factor) {
            return;
        }
        factor = wanted;
        TimeDuration bound = scaled(tuning.electionTimeoutMax());
        try {
            upperBound.set(division.properties(), bound);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("this JVM cannot change the election timeout: raise --timeout-scale", e);
        }
        // A master uses other bounds until it first votes or knows a leader. Ratis reads those for each election.
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                division.getRaftServer().getProperties(), factor == 1 ? scaled(tuning.firstElectionMax()) : bound);
        LOG.info("election timeout changed master={} term={} max={}", division.getId(), term, bound);
    }

    private TimeDuration scaled(Duration duration) {
        return TimeDuration.valueOf(factor * duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
