package dev.jangada.master.ratis;

import com.codahale.metrics.SlidingTimeWindowArrayReservoir;
import com.codahale.metrics.Timer;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.NotLeadingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The batches that this master has proposed and that have no result yet. Guarded by this object's lock. Futures
 * complete in log order on the given executor, never on the apply thread.
 */
final class PendingProposals {
    private final Executor replies;
    private final int bound;
    private final Map<Long, Pending> pending = new HashMap<>();
    private final Timer commits = new Timer(new SlidingTimeWindowArrayReservoir(2, TimeUnit.SECONDS));

    /**
     * Creates an empty set.
     *
     * @param replies completes the futures sequentially
     * @param bound the maximum number of pending batches
     */
    PendingProposals(Executor replies, int bound) {
        this.replies = replies;
        this.bound = bound;
    }

    private record Pending(long term, CompletableFuture<AppliedBatch> future, long proposedNanos) {}

    /** Returns the times from proposing a batch to applying it, over the last two seconds. */
    Timer commits() {
        return commits;
    }

    /** Adds a batch and returns its future, or null if too many batches are pending. */
    synchronized @Nullable CompletableFuture<AppliedBatch> add(long term, long batch) {
        if (pending.size() >= bound) {
            return null;
        }
        CompletableFuture<AppliedBatch> future = new CompletableFuture<>();
        pending.put(batch, new Pending(term, future, System.nanoTime()));
        return future;
    }

    /**
     * Completes a batch of this master. Batch numbers restart with the process, but a restarted process never leads the
     * same term again, so the term and the number together identify a batch.
     */
    synchronized void applied(long proposedTerm, long batch, AppliedBatch applied) {
        Pending proposal = pending.get(batch);
        if (proposal != null && proposal.term() == proposedTerm) {
            pending.remove(batch);
            commits.update(System.nanoTime() - proposal.proposedNanos(), TimeUnit.NANOSECONDS);
            replies.execute(() -> proposal.future().complete(applied));
        }
    }

    /** Fails a batch whose outcome is unknown. Returns whether it was pending. */
    synchronized boolean unknown(long batch, String why) {
        Pending proposal = pending.remove(batch);
        if (proposal == null) {
            return false;
        }
        replies.execute(() -> proposal.future()
                .completeExceptionally(new NotLeadingException("it is unknown whether the batch was applied, because "
                        + "this master is no longer the leader: " + why)));
        return true;
    }

    /** Fails all pending batches. */
    synchronized void allUnknown(String why) {
        List<Long> batches = new ArrayList<>(pending.keySet());
        batches.sort(null);
        for (long batch : batches) {
            unknown(batch, why);
        }
    }

    /** Returns the number of pending batches. */
    synchronized int size() {
        return pending.size();
    }
}
