package dev.jangada.master.replication;

import com.codahale.metrics.SlidingTimeWindowArrayReservoir;
import com.codahale.metrics.Timer;
import dev.jangada.common.DaemonThreads;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.LogEntryCodec;
import dev.jangada.protocol.v1.LoggedCommand;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The core of a master that is alone, and whose state ends with its process. It has no log and no elections: it leads
 * the first term, and applies each batch as it comes. Thread-safe.
 *
 * <p>A batch becomes the same entry as in Raft, and goes through the same {@link AppliedCore}. One thread applies the
 * entries and completes their futures, so callers see the same order of events as with Raft.
 */
public final class DirectReplica implements Replica {
    private static final long TERM = 1;

    /** A safety limit on pending batches. A correct leader has only a few. */
    private static final int MAX_PENDING = 1024;

    private final String clusterId;
    private final Leadership.MasterAddress self;
    private final int format;
    private final FatalErrorHandler fatal;
    private final AppliedCore core;
    private final LogClock clock = new LogClock(System.currentTimeMillis(), LogClock::monotonicMillis);
    private final NodeClocks clocks;
    private final Timer commits = new Timer(new SlidingTimeWindowArrayReservoir(2, TimeUnit.SECONDS));
    private final ExecutorService applier;

    /** The index of the last entry that was proposed. Guarded by this object. */
    private long lastIndex;

    /** Set once a batch was not applied, because no later one may be. */
    private volatile boolean hasEnded;

    /** Creates a replica with an empty state. */
    public DirectReplica(String clusterId, Leadership.MasterAddress self, int format, FatalErrorHandler fatal) {
        this.clusterId = clusterId;
        this.self = self;
        this.format = format;
        this.fatal = fatal;
        this.core = new AppliedCore(clusterId, format);
        this.clocks = new NodeClocks(self.id(), System::currentTimeMillis, LogClock::monotonicMillis);
        this.applier = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_PENDING),
                DaemonThreads.named(self.id() + "-apply"));
        core.passed(new AppliedCore.LogPosition(TERM, 0));
    }

    @Override
    public synchronized CompletableFuture<AppliedBatch> propose(long term, List<LoggedCommand> batch) {
        if (hasEnded || term != TERM) {
            return CompletableFuture.failedFuture(notLeading());
        }
        long index = ++lastIndex;
        LogEntryCodec.Origin origin = new LogEntryCodec.Origin(clusterId, term, logMillis(), self.id(), index);
        byte[] entry = LogEntryCodec.entry(core.read(ClusterState::format), origin, batch)
                .toByteArray();
        CompletableFuture<AppliedBatch> applied = new CompletableFuture<>();
        long proposed = System.nanoTime();
        try {
            applier.execute(() -> apply(index, entry, proposed, applied));
        } catch (RejectedExecutionException e) {
            fail("has more than " + MAX_PENDING + " batches in flight", e, applied);
        }
        return applied;
    }

    private void apply(long index, byte[] entry, long proposedNanos, CompletableFuture<AppliedBatch> applied) {
        if (hasEnded) {
            applied.completeExceptionally(notLeading());
            return;
        }
        List<Decision> decisions;
        try {
            decisions = core.apply(new AppliedCore.LogPosition(TERM, index), ByteBuffer.wrap(entry))
                    .decisions();
        } catch (RuntimeException | Error e) {
            fail("could not apply entry " + index, e, applied);
            return;
        }
        commits.update(System.nanoTime() - proposedNanos, TimeUnit.NANOSECONDS);
        applied.complete(new AppliedBatch(TERM, index, decisions));
    }

    private void fail(String problem, Throwable cause, CompletableFuture<AppliedBatch> applied) {
        hasEnded = true;
        applied.completeExceptionally(notLeading());
        fatal.end(FatalErrorHandler.INVARIANT_BROKEN, "master " + self.id() + " " + problem, cause);
    }

    private NotLeadingException notLeading() {
        return new NotLeadingException("master " + self.id() + " has stopped");
    }

    @Override
    public <T> T read(Function<ClusterState, T> reader) {
        return core.read(reader);
    }

    /** An entry is applied before it is acknowledged, so the state is never behind. */
    @Override
    public CompletableFuture<Long> readPoint() {
        return hasEnded
                ? CompletableFuture.failedFuture(notLeading())
                : CompletableFuture.completedFuture(core.appliedIndex());
    }

    @Override
    public AppliedCore.LogPosition applied() {
        return core.applied();
    }

    @Override
    public OptionalLong termAt(long index) {
        return index >= 0 && index <= core.appliedIndex() ? OptionalLong.of(TERM) : OptionalLong.empty();
    }

    @Override
    public FormatUpgrade.SupportedFormats knownFormats() {
        return new FormatUpgrade.SupportedFormats(format, List.of());
    }

    @Override
    public List<Long> knownHeaps() {
        return List.of(HeapCheck.heapBytes());
    }

    @Override
    public NodeClocks clocks() {
        return clocks;
    }

    @Override
    public Leadership leadership() {
        long index = core.appliedIndex();
        boolean isAlive = !hasEnded;
        return new Leadership(
                self.id(),
                Leadership.Role.LEADER,
                TERM,
                Optional.of(self),
                0,
                isAlive,
                index,
                index,
                true,
                isAlive,
                List.of(self));
    }

    /** Calls the listener at once, so that the master leads before its first caller comes. */
    @Override
    public void listen(LeadershipListener listener) {
        listener.leading(TERM, 0);
    }

    @Override
    public CompletableFuture<String> transferLeadership(String to) {
        return CompletableFuture.failedFuture(alone());
    }

    @Override
    public CompletableFuture<Void> addMaster(Leadership.MasterAddress master, String memberId) {
        return CompletableFuture.failedFuture(alone());
    }

    @Override
    public CompletableFuture<Void> removeMaster(String id) {
        return CompletableFuture.failedFuture(alone());
    }

    @Override
    public PeerHandshake answer(PeerHandshake caller) {
        throw alone();
    }

    private static IllegalStateException alone() {
        return new IllegalStateException("an embedded cluster has only one master");
    }

    @Override
    public boolean hasMember(String memberId) {
        return memberId.equals(self.id());
    }

    @Override
    public boolean hasMet(String id, String apiAddress) {
        return false;
    }

    @Override
    public List<String> responding() {
        return List.of(self.id());
    }

    @Override
    public String clusterId() {
        return clusterId;
    }

    @Override
    public String memberId() {
        return self.id();
    }

    @Override
    public long logMillis() {
        return clock.millis(core.timeMillis());
    }

    @Override
    public synchronized long lastIndex() {
        return lastIndex;
    }

    @Override
    public StateDigest stateDigest() {
        return core.digest();
    }

    @Override
    public Timer commitTimes() {
        return commits;
    }

    @Override
    public LogStatistics statistics() {
        return new LogStatistics(0, 0, 0, 0);
    }

    @Override
    public Optional<LeaderlessTime> leaderless() {
        return Optional.empty();
    }

    @Override
    public ReplicaHealth health() {
        return new ReplicaHealth(Duration.ZERO, Duration.ZERO, Duration.ZERO);
    }

    @Override
    public void watchLeaderLoop(Supplier<OptionalLong> rounds) {
        // There is no other master to hand over to.
    }

    /** Batches that are still waiting fail. */
    @Override
    public synchronized void close() {
        hasEnded = true;
        applier.shutdown();
    }
}
