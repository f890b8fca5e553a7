package dev.jangada.simulator;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.core.LogFormat;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.LogEntryCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.leader.CommandResult;
import dev.jangada.master.leader.JobObserver;
import dev.jangada.master.leader.LeaderContext;
import dev.jangada.master.leader.LeaderEvent;
import dev.jangada.master.leader.LeaderMeters;
import dev.jangada.master.leader.LeaderSettings;
import dev.jangada.master.leader.LeaderTerm;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.LogClock;
import dev.jangada.master.replication.NodeClocks;
import dev.jangada.master.replication.NotLeadingException;
import dev.jangada.protocol.v1.LoggedCommand;
import dev.jangada.protocol.v1.SavedState;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.event.SimProcess;
import dev.jangada.simulator.model.RaftDisk;
import dev.jangada.simulator.model.RaftEntry;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.simulator.schedule.Schedule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A simulated master process. It runs the real {@link AppliedCore} on a {@link RaftNode}, and the real
 * {@link LeaderTerm} while it is the leader.
 */
final class SimMaster extends SimProcess {
    /** The log format of a simulated next release. It exists only here, and decides like the latest real one. */
    static final int NEXT_FORMAT = LogFormat.latest() + 1;

    private static final long START = 20 * EventQueue.MILLI;
    private static final long LONGEST_APPEND = 1_500;
    private static final long LONGEST_REPLY = 300;
    /** Long enough for an uncontested election. */
    private static final long REGAIN = 5 * EventQueue.MILLI;

    private static final long LATE = 400 * EventQueue.MILLI;

    private final Simulation sim;
    private final String id;
    private final RaftDisk disk = new RaftDisk();
    private final List<SimStream> streams = new ArrayList<>();
    private final ArrayDeque<LeaderEvent> inbox = new ArrayDeque<>();
    private final Map<Long, Pending> pending = new LinkedHashMap<>();
    private final LeaderMeters meters = new LeaderMeters();
    private AppliedCore core;
    private LogClock clock;
    private final NodeClocks clocks;
    private boolean hasClockJumped;
    private @Nullable RaftNode raft;
    private @Nullable LeaderTerm leading;
    private long leadingTerm;
    private long readyTerm;
    private long batches;
    private int knownFormat;
    private long skewMillis;
    private long lastAppendAt;
    private long lastReplyAt;
    private boolean isRunScheduled;
    private long tickAt;

    private record Pending(long term, CompletableFuture<AppliedBatch> future) {}

    SimMaster(int node, Simulation sim) {
        super(node);
        this.sim = sim;
        this.id = "m" + node;
        this.knownFormat = sim.schedule().isUpgraded(node) ? LogFormat.latest() : finalFormat(sim.schedule());
        this.core = new AppliedCore(Simulation.CLUSTER, knownFormat);
        this.clock = newClock();
        this.clocks = new NodeClocks(id, this::wallMillis, sim.events()::millis);
    }

    private LogClock newClock() {
        return new LogClock(wallMillis(), sim.events()::millis);
    }

    private long wallMillis() {
        return Simulation.EPOCH_MILLIS + skewMillis + sim.events().millis();
    }

    /** Returns the clocks of the masters. Those that run are heard whatever the network does. */
    NodeClocks clocks() {
        for (SimMaster other : sim.masters()) {
            if (other.isAlive()) {
                clocks.heard("master/" + other.id, other.wallMillis(), clocks.stampMillis());
            }
        }
        return clocks;
    }

    /** Models the tick of the replica's watchdog. */
    void advanceClock() {
        if (readyTerm == 0) {
            clock.follow(core.timeMillis());
        }
    }

    /** Returns whether this master's wall clock has ever jumped. */
    boolean hasClockJumped() {
        return hasClockJumped;
    }

    String id() {
        return id;
    }

    RaftNode raft() {
        RaftNode current = raft;
        if (current == null) {
            throw new IllegalStateException(id + " is dead");
        }
        return current;
    }

    AppliedCore core() {
        return core;
    }

    /** Returns the term in which this master acts as leader, or 0 if it does not. */
    long leadingTerm() {
        return leading == null ? 0 : leadingTerm;
    }

    /** Returns the id of the leader that this master knows of, or an empty string. */
    String leaderAddress() {
        int leader = raft().leader();
        return leader < 0 ? "" : sim.masters().get(leader).id();
    }

    long readyTerm() {
        return readyTerm;
    }

    /** Starts the process from the state on its disk. */
    void start() {
        markStarted();
        core = new AppliedCore(Simulation.CLUSTER, knownFormat);
        clock = newClock();
        if (disk.base() > 0) {
            restore();
            sim.cover(Coverage.RESTORED_FROM_SNAPSHOT);
        }
        raft = new RaftNode(this, sim, disk);
    }

    /** Kills the process and restarts it after {@code length} microseconds. */
    void crash(long length) {
        if (!isAlive()) {
            return;
        }
        sim.events().addToTrace("crash", node());
        markDead();
        raft = null;
        leading = null;
        readyTerm = 0;
        inbox.clear();
        pending.clear();
        isRunScheduled = false;
        tickAt = 0;
        if (!sim.random().occurs(RandomFault.KEEP_UNSYNCED, node(), generation(), 0) && disk.loseUnsynced() > 0) {
            sim.cover(Coverage.UNSYNCED_TAIL_LOST);
        }
        List<SimStream> broken = List.copyOf(streams);
        streams.clear();
        broken.forEach(stream -> stream.masterDied(this));
        long life = generation();
        sim.events().schedule(START + length, "start", () -> {
            if (!isAlive() && generation() == life) {
                start();
            }
        });
    }

    /** Kills the process and restarts it with the current version after {@code length} microseconds. */
    void upgrade(long length) {
        knownFormat = NEXT_FORMAT;
        crash(length);
    }

    /** Returns the log format that all masters support at the end of a run. */
    static int finalFormat(Schedule schedule) {
        return schedule.hasUpgrades() ? NEXT_FORMAT : LogFormat.latest();
    }

    /** Returns the newest log format that this master supports. */
    int knownFormat() {
        return knownFormat;
    }

    void jumpClock(long micros) {
        skewMillis += micros / EventQueue.MILLI;
        hasClockJumped = true;
    }

    /** Returns the Raft log and snapshot. */
    RaftDisk disk() {
        return disk;
    }

    /** Restores the state from the snapshot on disk, using the real codec. */
    void restore() {
        try {
            ClusterState state = ClusterState.of(Codecs.STATE.decode(SavedState.parseFrom(disk.snapshot())));
            core.restore(state, new AppliedCore.LogPosition(disk.baseTerm(), disk.base()));
        } catch (InvalidProtocolBufferException | MalformedMessageException e) {
            throw new Violation(SimCheck.SNAPSHOT_EQUALS_REPLAY, id + " cannot read its snapshot", e);
        }
        sim.checker().restored(this, disk.base());
    }

    private void snapshot() {
        AppliedCore.StateCopy frozen = core.freeze();
        disk.compact(frozen.index(), Codecs.STATE.encode(frozen.image()).toByteString());
    }

    /** Applies one committed entry. */
    void apply(RaftEntry entry) {
        if (entry.isOfLibrary()) {
            core.passed(new AppliedCore.LogPosition(entry.term(), entry.index()));
            sim.checker().passed(this, entry);
            return;
        }
        AppliedCore.Outcome outcome;
        try {
            outcome = core.apply(
                    new AppliedCore.LogPosition(entry.term(), entry.index()),
                    entry.bytes().asReadOnlyByteBuffer());
        } catch (RuntimeException e) {
            throw new Violation(SimCheck.NO_CRASH, id + " cannot apply entry " + entry.index() + ": " + e, e);
        }
        sim.checker().applied(this, entry, outcome);
        boolean isSnapshotDue = sim.schedule().snapshotEvery() > 0
                && entry.index() - disk.base() >= sim.schedule().snapshotEvery();
        if (isSnapshotDue || sim.random().occurs(RandomFault.SNAPSHOT, node(), entry.index(), 0)) {
            snapshot();
        }
        if (outcome.proposer().equals(id)) {
            if (readyTerm != 0 && sim.random().occurs(RandomFault.KILL_AFTER_APPLY, node(), entry.index(), 0)) {
                sim.events().schedule(0, this, "kill", () -> crash(0));
                return;
            }
            Pending waiting = pending.get(outcome.batch());
            if (waiting != null && waiting.term() == outcome.leaderTerm()) {
                pending.remove(outcome.batch());
                AppliedBatch applied = new AppliedBatch(entry.term(), entry.index(), outcome.decisions());
                reply("applied", () -> waiting.future().complete(applied));
            }
        }
    }

    /** Completes a future after a short delay. Like the real master, it preserves the order of completions. */
    private void reply(String what, Runnable then) {
        long now = sim.events().now();
        lastReplyAt = Math.max(
                lastReplyAt,
                now
                        + sim.random()
                                .between(0, LONGEST_REPLY, node(), sim.events().eventCount()));
        sim.events().schedule(lastReplyAt - now, this, what, then);
    }

    /** Called when this master leads {@code term} and has applied all earlier entries. */
    void ready(long term) {
        readyTerm = term;
        reply("ready", () -> {
            endTerm("a later term began");
            LeaderContext context = new LeaderContext(
                    id,
                    Simulation.CLUSTER,
                    id,
                    LeaderSettings.DEFAULT,
                    sim.events()::millis,
                    this::logMillis,
                    JobObserver.NONE,
                    (code, message, cause) -> {
                        throw new Violation(SimCheck.NO_CRASH, id + ": " + message);
                    });
            leadingTerm = term;
            leading = new LeaderTerm(term, 0, new SimReplicatedCore(this, sim), context, meters, event -> {
                if (leadingTerm == term) {
                    post(event); // Late events of an earlier term are dropped.
                }
            });
            sim.checker().leading(this, term);
            sim.exits().leading();
            scheduleRun();
        });
    }

    /** Called when this master has lost the leadership. */
    void lostLeadership(String why) {
        if (readyTerm == 0) {
            return;
        }
        long term = readyTerm;
        readyTerm = 0;
        List<Pending> unknown = List.copyOf(pending.values());
        pending.clear();
        boolean isLate = sim.random().occurs(RandomFault.LATE_OVER, node(), term, 0);
        sim.events().schedule(isLate ? LATE : 0, this, "lost leadership", () -> {
            unknown.forEach(batch -> batch.future().completeExceptionally(new NotLeadingException(why)));
            if (leading != null && leadingTerm == term) {
                endTerm(why);
            }
        });
    }

    private void endTerm(String why) {
        if (leading != null) {
            post(new LeaderEvent.TermEnded(why));
            runOnce();
        }
    }

    /** Returns the time of the real log clock. */
    private long logMillis() {
        return clock.millis(core.timeMillis());
    }

    /**
     * Adds an event to the leader's inbox. If this master is not the leader, the event is refused as in the real
     * master.
     */
    void post(LeaderEvent event) {
        if (leading == null) {
            refuse(event);
            return;
        }
        inbox.add(event);
        scheduleRun();
    }

    private void refuse(LeaderEvent event) {
        if (event instanceof LeaderEvent.CommandSubmitted asked) {
            asked.answer().completeExceptionally(new NotLeadingException(id + " does not lead"));
        } else if (event instanceof LeaderEvent.HelloReceived greeted) {
            greeted.channel().end();
        }
    }

    /** Submits a command. The future fails if this master is not the leader. */
    CompletableFuture<CommandResult> submit(Command command) {
        CompletableFuture<CommandResult> answer = new CompletableFuture<>();
        post(new LeaderEvent.CommandSubmitted(command, answer));
        return answer;
    }

    private void scheduleRun() {
        if (!isRunScheduled) {
            isRunScheduled = true;
            sim.events().schedule(0, this, "turn", this::runOnce);
        }
    }

    private void runOnce() {
        isRunScheduled = false;
        LeaderTerm current = leading;
        if (current == null) {
            return;
        }
        while (!inbox.isEmpty() && current.over().isEmpty()) {
            current.take(inbox.remove());
        }
        if (current.over().isPresent()) {
            leading = null;
            while (!inbox.isEmpty()) {
                refuse(inbox.remove());
            }
            return;
        }
        current.act();
        long due = sim.events().now() + Math.max(0, current.dueInMillis()) * EventQueue.MILLI;
        if (tickAt <= sim.events().now() || due < tickAt) {
            tickAt = due;
            sim.events().schedule(due - sim.events().now(), this, "tick", () -> {
                if (tickAt == sim.events().now() || tickAt < sim.events().now()) {
                    runOnce();
                }
            });
        }
    }

    private static Command decode(LoggedCommand command) {
        try {
            return Codecs.COMMAND.decode(command);
        } catch (MalformedMessageException e) {
            throw new IllegalStateException("the leader has proposed a malformed command", e);
        }
    }

    /** Models {@code RatisNode.propose}: queues a batch for the local log, if this master leads {@code term}. */
    CompletableFuture<AppliedBatch> propose(long term, List<LoggedCommand> batch) {
        if (!isAlive() || term != readyTerm) {
            return CompletableFuture.failedFuture(new NotLeadingException(id + " does not lead term " + term));
        }
        long number = ++batches + (generation() << 32);
        ByteString bytes = LogEntryCodec.entry(
                        core.read(ClusterState::format),
                        new LogEntryCodec.Origin(Simulation.CLUSTER, term, logMillis(), id, number),
                        batch)
                .toByteString();
        List<Command> commands = batch.stream().map(SimMaster::decode).toList();
        CompletableFuture<AppliedBatch> future = new CompletableFuture<>();
        pending.put(number, new Pending(term, future));
        long now = sim.events().now();
        long delay = sim.random().between(0, LONGEST_APPEND, node(), number);
        if (sim.random().occurs(RandomFault.REGAIN_LEADERSHIP, node(), number, 0)) {
            delay += REGAIN;
            sim.events().schedule(0, this, "stand", () -> raft().startElection());
        }
        lastAppendAt = Math.max(lastAppendAt, now + delay);
        sim.events()
                .schedule(
                        lastAppendAt - now,
                        this,
                        "propose",
                        () -> append(number, new RaftEntry.Batch(bytes, commands, term, id)));
        return future;
    }

    private void append(long number, RaftEntry.Batch batch) {
        if (raft().leads()) {
            raft().append(batch);
            if (sim.random().occurs(RandomFault.KILL_AFTER_PROPOSE, node(), number, 0)) {
                sim.events().schedule(0, this, "kill", () -> crash(0));
            }
            return;
        }
        Pending unknown = pending.remove(number);
        if (unknown != null) {
            reply(
                    "unknown",
                    () -> unknown.future()
                            .completeExceptionally(new NotLeadingException(id + " does not lead any more")));
        }
    }

    void opened(SimStream stream) {
        streams.add(stream);
    }

    void resetStreamsOf(SimWorker worker) {
        List.copyOf(streams).forEach(stream -> stream.resetIfOpenedBy(worker));
    }

    void closed(SimStream stream) {
        streams.remove(stream);
    }
}
