package dev.jangada.master;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.decide.StateQuota;
import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.LeadershipListener;
import dev.jangada.master.replication.NodeClocks;
import dev.jangada.master.replication.NotLeadingException;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.v1.LoggedCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A real coordinator without a Raft log. Batches are applied immediately, or when the test releases them. */
public final class FakeReplicatedCore implements ReplicatedCore {
    public static final MasterAddress SELF = new MasterAddress("m1", "127.0.0.1:7101", "127.0.0.1:7201", "");

    private final Coordinator coordinator = new Coordinator(new ClusterState());
    private final List<List<Command>> batches = new ArrayList<>();
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();
    private final ArrayDeque<CompletableFuture<AppliedBatch>> heldFutures = new ArrayDeque<>();
    private List<MasterAddress> masters = List.of(SELF);
    private Optional<MasterAddress> leader = Optional.of(SELF);
    private Optional<LeadershipListener> listener = Optional.empty();
    /** Its wall clock is the time that this core puts on entries, so the dates need no correction. */
    private final NodeClocks clocks =
            new NodeClocks(SELF.id(), System::currentTimeMillis, () -> System.nanoTime() / 1_000_000);

    private boolean isHolding;
    private boolean isReady = true;
    private long term = 1;
    private long silentMillis = 1;
    private long index;
    private int format = LogFormat.latest();

    @Override
    public CompletableFuture<AppliedBatch> propose(long proposedTerm, List<LoggedCommand> encoded) {
        List<Command> batch = encoded.stream().map(FakeReplicatedCore::decode).toList();
        CompletableFuture<AppliedBatch> future = new CompletableFuture<>();
        synchronized (this) {
            if (proposedTerm != term || !isReady) {
                return CompletableFuture.failedFuture(new NotLeadingException("m1 does not lead " + proposedTerm));
            }
            batches.add(List.copyOf(batch));
            held.add(() -> future.complete(apply(proposedTerm, batch)));
            heldFutures.add(future);
            if (isHolding) {
                return future;
            }
        }
        releaseAll();
        return future;
    }

    private static Command decode(LoggedCommand command) {
        try {
            return Codecs.COMMAND.decode(command);
        } catch (MalformedMessageException e) {
            throw new AssertionError("the leader has proposed a malformed command", e);
        }
    }

    private synchronized AppliedBatch apply(long proposedTerm, List<Command> batch) {
        index++;
        List<Decision> decisions = new ArrayList<>();
        for (Command command : batch) {
            decisions.add(coordinator.apply(
                    new EntryPosition(proposedTerm, index, System.currentTimeMillis(), format), command));
        }
        return new AppliedBatch(proposedTerm, index, decisions);
    }

    /** Sets the newest log format that the masters support. */
    public synchronized void supports(int newest) {
        format = newest;
    }

    /** Holds later batches until {@link #releaseOne} or {@link #release}. */
    public synchronized void hold() {
        isHolding = true;
    }

    /** Applies the oldest held batch. */
    public void releaseOne() {
        Runnable next;
        synchronized (this) {
            next = held.remove();
            heldFutures.remove();
        }
        next.run();
    }

    /** Applies all held batches and stops holding new ones. */
    public void release() {
        synchronized (this) {
            isHolding = false;
        }
        releaseAll();
    }

    private void releaseAll() {
        while (true) {
            Runnable next;
            synchronized (this) {
                if (held.isEmpty()) {
                    return;
                }
                next = held.remove();
                heldFutures.remove();
            }
            next.run();
        }
    }

    /** Returns the number of held batches. */
    public synchronized int waiting() {
        return held.size();
    }

    /** Returns all proposed batches, oldest first. */
    public synchronized List<List<Command>> batches() {
        return List.copyOf(batches);
    }

    /** Returns the commands of the last batch. */
    public synchronized List<Command> lastBatch() {
        return batches.get(batches.size() - 1);
    }

    /** Makes another master the leader. Held batches are lost. */
    public void lose(MasterAddress other) {
        List<CompletableFuture<AppliedBatch>> lost;
        synchronized (this) {
            term++;
            isReady = false;
            leader = Optional.of(other);
            masters = List.of(SELF, other);
            lost = List.copyOf(heldFutures);
            held.clear();
            heldFutures.clear();
        }
        lost.forEach(future -> future.completeExceptionally(new NotLeadingException("m1 does not lead any more")));
        listener.ifPresent(LeadershipListener::notLeading);
    }

    /** Adds these masters to the group. */
    public synchronized void join(MasterAddress... others) {
        List<MasterAddress> joined = new ArrayList<>(masters);
        joined.addAll(List.of(others));
        masters = List.copyOf(joined);
    }

    @Override
    public synchronized AppliedCore.LogPosition applied() {
        return new AppliedCore.LogPosition(term, index);
    }

    @Override
    public synchronized OptionalLong termAt(long at) {
        return at == index ? OptionalLong.of(term) : OptionalLong.empty();
    }

    /** Sets the time since the last contact with a leader. */
    public synchronized void silentFor(long millis) {
        silentMillis = millis;
    }

    /** Leaves the group without a leader. */
    public synchronized void leaderless() {
        isReady = false;
        leader = Optional.empty();
    }

    /** Makes this master the leader of the next term. */
    public long nextTerm() {
        synchronized (this) {
            term++;
            isReady = true;
            leader = Optional.of(SELF);
        }
        return term;
    }

    @Override
    public synchronized <T> T read(Function<ClusterState, T> reader) {
        return reader.apply(coordinator.state());
    }

    @Override
    public synchronized CompletableFuture<Long> readPoint() {
        return isReady
                ? CompletableFuture.completedFuture(index)
                : CompletableFuture.failedFuture(new NotLeadingException("no leader confirms the state"));
    }

    @Override
    public List<Long> knownHeaps() {
        return List.of(Limits.FIRST_QUOTA_BYTES * StateQuota.HEAP_PER_QUOTA);
    }

    @Override
    public synchronized FormatUpgrade.SupportedFormats knownFormats() {
        return new FormatUpgrade.SupportedFormats(format, List.of());
    }

    @Override
    public NodeClocks clocks() {
        return clocks;
    }

    @Override
    public synchronized Leadership leadership() {
        Leadership.Role role = isReady ? Leadership.Role.LEADER : Leadership.Role.FOLLOWER;
        return new Leadership(SELF.id(), role, term, leader, silentMillis, isReady, index, index, true, true, masters);
    }

    @Override
    public void listen(LeadershipListener heard) {
        listener = Optional.of(heard);
    }

    @Override
    public CompletableFuture<String> transferLeadership(String to) {
        return CompletableFuture.failedFuture(new IllegalStateException("there is no other master"));
    }
}
