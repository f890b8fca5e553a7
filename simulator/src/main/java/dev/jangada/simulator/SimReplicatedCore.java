package dev.jangada.simulator;

import dev.jangada.core.Limits;
import dev.jangada.core.decide.StateQuota;
import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.LeadershipListener;
import dev.jangada.master.replication.NodeClocks;
import dev.jangada.master.replication.NotLeadingException;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.v1.LoggedCommand;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.event.EventQueue;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Implements the leader's view of the replicated core on top of the {@link RaftNode} model. */
final class SimReplicatedCore implements ReplicatedCore {
    private static final long READ_WAIT = 150 * EventQueue.MILLI;

    private final SimMaster self;
    private final Simulation sim;

    SimReplicatedCore(SimMaster self, Simulation sim) {
        this.self = self;
        this.sim = sim;
    }

    @Override
    public CompletableFuture<AppliedBatch> propose(long term, List<LoggedCommand> batch) {
        return self.propose(term, batch);
    }

    @Override
    public <T> T read(Function<ClusterState, T> reader) {
        return self.core().read(reader);
    }

    /**
     * Models Raft's read index: a majority must confirm the leader after the call, and all entries committed before it
     * must be applied.
     */
    @Override
    public CompletableFuture<Long> readPoint() {
        CompletableFuture<Long> point = new CompletableFuture<>();
        if (self.readyTerm() == 0) {
            return CompletableFuture.failedFuture(new NotLeadingException(self.id() + " does not lead"));
        }
        long asked = sim.events().now();
        long term = self.readyTerm();
        long commit = self.raft().commit();
        sim.events().schedule(READ_WAIT, self, "read point", () -> {
            boolean isConfirmed = self.readyTerm() == term && self.raft().isConfirmedSince(asked);
            if (isConfirmed && self.core().appliedIndex() >= commit) {
                point.complete(self.core().appliedIndex());
            } else {
                sim.cover(Coverage.STALE_READ_REFUSED);
                point.completeExceptionally(new NotLeadingException("no majority confirms " + self.id()));
            }
        });
        return point;
    }

    @Override
    public AppliedCore.LogPosition applied() {
        return self.core().applied();
    }

    @Override
    public OptionalLong termAt(long index) {
        long term = self.disk().termAt(index);
        return term < 0 ? OptionalLong.empty() : OptionalLong.of(term);
    }

    /**
     * A dead master's format is unknown. During bootstrap it counts as known, because an older master that joins too
     * late would refuse to start.
     */
    @Override
    public List<Long> knownHeaps() {
        return List.of(Limits.FIRST_QUOTA_BYTES * StateQuota.HEAP_PER_QUOTA);
    }

    @Override
    public FormatUpgrade.SupportedFormats knownFormats() {
        boolean isFounding = read(state -> state.terms().isEmpty());
        List<Integer> others = sim.masters().stream()
                .filter(master -> master != self)
                .map(master -> master.isAlive() || isFounding ? master.knownFormat() : FormatUpgrade.UNHEARD)
                .toList();
        return new FormatUpgrade.SupportedFormats(self.knownFormat(), others);
    }

    @Override
    public NodeClocks clocks() {
        return self.clocks();
    }

    @Override
    public Leadership leadership() {
        List<MasterAddress> all = sim.masters().stream()
                .map(master -> new MasterAddress(master.id(), master.id(), master.id(), ""))
                .toList();
        boolean leads = self.readyTerm() != 0;
        return new Leadership(
                self.id(),
                leads ? Leadership.Role.LEADER : Leadership.Role.FOLLOWER,
                self.raft().term(),
                Optional.of(self.raft().leader()).filter(leader -> leader >= 0).map(all::get),
                0,
                leads,
                self.core().appliedIndex(),
                self.raft().commit(),
                true,
                true,
                all);
    }

    @Override
    public void listen(LeadershipListener listener) {
        throw new UnsupportedOperationException("the simulator begins and ends terms itself");
    }

    @Override
    public CompletableFuture<String> transferLeadership(String to) {
        return CompletableFuture.failedFuture(
                new NotLeadingException("the simulator does not support leadership transfers"));
    }
}
