package dev.jangada.master.replication;

import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.core.policy.QuotaSizing;
import dev.jangada.core.state.ClusterState;
import dev.jangada.protocol.v1.LoggedCommand;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The coordinator core, replicated with Raft and applied in log order. This interface hides the Raft library.
 * Thread-safe.
 */
public interface ReplicatedCore {
    /**
     * Proposes a batch of commands in {@code term}. Batches from one thread are applied in the order proposed. If one
     * is not applied, no later one is.
     *
     * @return a future that completes when the batch is committed and applied locally. It fails with
     *     {@link NotLeadingException} if this master is not or no longer the leader; the batch may or may not have been
     *     applied.
     */
    CompletableFuture<AppliedBatch> propose(long term, List<LoggedCommand> batch);

    /**
     * Runs {@code reader} on the local state, which may be stale, under the state lock. The reader must be fast, must
     * not call back into this object, and must not leak references to the state.
     */
    <T> T read(Function<ClusterState, T> reader);

    /**
     * Waits for a linearizable read point, on any master. The future completes when the local state includes everything
     * that was acknowledged before this call. It fails with {@link NotLeadingException} if no leader confirms that in
     * time.
     *
     * @return a future with the applied log index
     */
    CompletableFuture<Long> readPoint();

    /** Returns the position of the last entry applied locally. A state read afterwards includes at least that entry. */
    AppliedCore.LogPosition applied();

    /** Returns the term of the log entry at {@code index}, or empty if this master does not have that entry. */
    OptionalLong termAt(long index);

    /** Returns the newest log format that each member supports, as last reported to this master. */
    FormatUpgrade.SupportedFormats knownFormats();

    /** Returns the maximum heap size of each member in bytes, or {@link QuotaSizing#UNKNOWN}. */
    List<Long> knownHeaps();

    /** Returns the wall clocks of the nodes, as this master knows them. */
    NodeClocks clocks();

    /** Returns the current date, in milliseconds since the Unix epoch. One master with a wrong clock is outvoted. */
    default long dateMillis() {
        return clocks().dateMillis(leadership().masters());
    }

    /** Returns this master's current view of the Raft group. */
    Leadership leadership();

    /**
     * Registers the only leadership listener. It is called in order, on a dedicated thread, and never under a Raft
     * lock.
     */
    void listen(LeadershipListener listener);

    /**
     * Transfers leadership to {@code to}, or to any other master if it is empty. Completes with the new leader's id.
     */
    CompletableFuture<String> transferLeadership(String to);

    /** Returns the API address of another configured master, for the callers of a master that has not joined yet. */
    default Optional<String> contact() {
        return Optional.empty();
    }
}
