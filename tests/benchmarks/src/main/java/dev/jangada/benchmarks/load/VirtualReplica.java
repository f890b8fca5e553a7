package dev.jangada.benchmarks.load;

import dev.jangada.core.LogFormat;
import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.LogEntryCodec;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.HeapCheck;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.LeadershipListener;
import dev.jangada.master.replication.NodeClocks;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.v1.LoggedCommand;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A lone master that encodes, decodes and applies real log entries, without Ratis. Owned by one thread. */
final class VirtualReplica implements ReplicatedCore {
    static final String CLUSTER = "benchmark";
    static final String MASTER = "m1";
    static final long TERM = 1;

    /** The time for a majority to sync an entry, on fast disks. */
    private static final long COMMIT_NANOS = 2_000_000;

    private final AppliedCore core = new AppliedCore(CLUSTER, LogFormat.latest());
    private final VirtualTime time;
    private final NodeClocks clocks;
    private long lastIndex;

    VirtualReplica(VirtualTime time) {
        this.time = time;
        this.clocks = new NodeClocks(MASTER, time::millis, time::millis);
    }

    @Override
    public CompletableFuture<AppliedBatch> propose(long term, List<LoggedCommand> batch) {
        long index = ++lastIndex;
        var origin = new LogEntryCodec.Origin(CLUSTER, term, time.millis(), MASTER, index);
        ByteBuffer entry = ByteBuffer.wrap(
                LogEntryCodec.entry(LogFormat.latest(), origin, batch).toByteArray());
        CompletableFuture<AppliedBatch> result = new CompletableFuture<>();
        Runnable apply = () -> result.complete(new AppliedBatch(
                term,
                index,
                core.apply(new AppliedCore.LogPosition(term, index), entry).decisions()));
        time.afterStep(COMMIT_NANOS, () -> time.step(apply));
        return result;
    }

    @Override
    public <T> T read(Function<ClusterState, T> reader) {
        return core.read(reader);
    }

    @Override
    public CompletableFuture<Long> readPoint() {
        return CompletableFuture.completedFuture(applied().index());
    }

    @Override
    public AppliedCore.LogPosition applied() {
        return core.applied();
    }

    @Override
    public OptionalLong termAt(long index) {
        return OptionalLong.of(TERM);
    }

    @Override
    public List<Long> knownHeaps() {
        return List.of(HeapCheck.heapBytes());
    }

    @Override
    public FormatUpgrade.SupportedFormats knownFormats() {
        return new FormatUpgrade.SupportedFormats(LogFormat.latest(), List.of());
    }

    @Override
    public NodeClocks clocks() {
        return clocks;
    }

    @Override
    public Leadership leadership() {
        var self = new Leadership.MasterAddress(MASTER, "m1.example:7000", "m1.example:7001", "");
        return new Leadership(
                MASTER,
                Leadership.Role.LEADER,
                TERM,
                Optional.of(self),
                0,
                true,
                lastIndex,
                lastIndex,
                true,
                true,
                List.of(self));
    }

    @Override
    public void listen(LeadershipListener listener) {
        // The leader never changes.
    }

    @Override
    public CompletableFuture<String> transferLeadership(String to) {
        return CompletableFuture.completedFuture(MASTER);
    }
}
