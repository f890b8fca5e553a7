package dev.jangada.master.leader;

import dev.jangada.master.replication.LeadershipListener;
import dev.jangada.master.replication.ReplicatedCore;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the {@link LeaderSession} of the current term while this master is the leader. Thread-safe. */
public final class CurrentLeadership implements LeadershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(CurrentLeadership.class);

    private final ReplicatedCore core;
    private final LeaderContext context;
    private final LeaderMeters meters = new LeaderMeters();
    private volatile @Nullable LeaderSession session;

    /** The session of the latest term that this master has led, until its loop has ended. */
    private final AtomicReference<@Nullable LeaderSession> latest = new AtomicReference<>();

    public CurrentLeadership(ReplicatedCore core, LeaderContext context) {
        this.core = core;
        this.context = context;
    }

    /** Returns the session if this master is the leader and ready to serve. */
    public Optional<LeaderSession> session() {
        return Optional.ofNullable(session);
    }

    /** Returns the number of rounds of the latest leader loop while it runs. A loop that is stuck outlasts its term. */
    public OptionalLong loopRounds() {
        LeaderSession last = latest.get();
        OptionalLong rounds = last == null ? OptionalLong.empty() : last.rounds();
        if (rounds.isEmpty()) {
            latest.compareAndSet(last, null);
        }
        return rounds;
    }

    /** Returns the meters, which are shared by the sessions of all terms. */
    public LeaderMeters meters() {
        return meters;
    }

    @Override
    public synchronized void leading(long term, long outageMillis) {
        end("a later term began");
        LOG.info("master={} leads term={} after {} ms without a leader", context.self(), term, outageMillis);
        session = LeaderSession.start(term, outageMillis, core, context, meters);
        latest.set(session);
        notifyAll();
    }

    @Override
    public void notLeading() {
        end("master " + context.self() + " is no longer the leader");
    }

    /** Waits until this master is the leader and ready to serve. Returns false on timeout. */
    public synchronized boolean await(Duration timeout) throws InterruptedException {
        long until = System.nanoTime() + timeout.toNanos();
        while (session == null) {
            long leftMillis = (until - System.nanoTime()) / 1_000_000;
            if (leftMillis <= 0) {
                return false;
            }
            wait(leftMillis);
        }
        return true;
    }

    /** Ends the session, if there is one. */
    public synchronized void end(String why) {
        LeaderSession current = session;
        session = null;
        if (current != null) {
            current.end(why);
        }
    }
}
