package dev.jangada.master.ratis;

import dev.jangada.master.replication.LeadershipListener;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Tracks from Ratis callbacks whether this master is the leader and in which term, and notifies a listener in order.
 * Guarded by this object's lock. No method blocks, because the callbacks run under Ratis locks.
 */
final class LeadershipTracker {
    private final Executor callbacks;
    private long configurationTerm;
    private volatile long readyTerm;
    private long outageMillis;
    private @Nullable LeadershipListener listener;

    /**
     * Creates a tracker.
     *
     * @param callbacks runs the notifications sequentially, on another thread
     */
    LeadershipTracker(Executor callbacks) {
        this.callbacks = callbacks;
    }

    /** Returns the term in which this master is the leader and ready to serve, or 0 if it is not. */
    long readyTerm() {
        return readyTerm;
    }

    /** Records that a configuration entry was applied. Each leader starts its term with one. */
    synchronized void configurationApplied(long term) {
        configurationTerm = term;
    }

    /**
     * Records that this master leads the term of the last configuration entry and has applied all earlier entries.
     *
     * <p>A master must not lead as soon as it is elected. Its state could lack an assignment that its predecessor
     * committed, and it would tell the worker to stop that attempt.
     *
     * <p>The term comes from the applied entry, not from the replica. The replica may have moved to a later term by
     * now, in which this master is not ready.
     */
    synchronized void ready(long outage) {
        if (readyTerm == configurationTerm) {
            return;
        }
        lost();
        long term = configurationTerm;
        readyTerm = term;
        outageMillis = outage;
        LeadershipListener current = listener;
        if (current != null) {
            callbacks.execute(() -> current.leading(term, outage));
        }
    }

    /** Records that this master is not, or may no longer be, the leader. */
    synchronized void lost() {
        if (readyTerm == 0) {
            return;
        }
        readyTerm = 0;
        LeadershipListener current = listener;
        if (current != null) {
            callbacks.execute(current::notLeading);
        }
    }

    /** Ends a term that Ratis has ended without a callback. */
    synchronized void reconcile(boolean leads, long term) {
        if (readyTerm != 0 && (!leads || term != readyTerm)) {
            lost();
        }
    }

    /** Registers the listener. It is notified immediately if this master is already the leader. */
    synchronized void listen(LeadershipListener newListener) {
        if (listener != null) {
            throw new IllegalStateException("a leadership listener is already registered");
        }
        listener = newListener;
        long term = readyTerm;
        long outage = outageMillis;
        if (term != 0) {
            callbacks.execute(() -> newListener.leading(term, outage));
        }
    }
}
