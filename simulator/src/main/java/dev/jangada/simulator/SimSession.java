package dev.jangada.simulator;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Directive;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.ProbeRequest;
import dev.jangada.protocol.v1.ProbeResults;
import dev.jangada.protocol.v1.ProbeTarget;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.event.SimProcess;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.worker.session.Instruction;
import dev.jangada.worker.session.LeaderConnection;
import dev.jangada.worker.session.WorkerCore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives a worker's real {@link WorkerCore} and {@link LeaderConnection}, in place of the session thread of a real
 * worker.
 */
final class SimSession implements SimStream.Caller {

    private static final long NANOS_PER_MICRO = 1_000;
    /** How long a draining worker lets its attempts run before it releases them. */
    private static final long GRACE = 1_500 * EventQueue.MILLI;

    private static final long LEAVE = 200 * EventQueue.MILLI;
    private static final long NEVER = Long.MAX_VALUE / 4;
    private static final long PROBE_TIMEOUT = 2_000 * EventQueue.MILLI;

    private final SimWorker self;
    private final WorkerCore core;
    private final Simulation sim;
    private final EventQueue events;
    private final LeaderConnection connection;
    private @Nullable SimExecutor executor;
    private long leaveDue = NEVER;
    private boolean isDraining;
    private boolean isRunning = true;
    private long wakeAt = NEVER;

    SimSession(SimWorker self, WorkerCore core, Simulation sim) {
        this.self = self;
        this.core = core;
        this.sim = sim;
        this.events = sim.events();
        List<String> masters =
                new ArrayList<>(sim.masters().stream().map(SimMaster::id).toList());
        Collections.rotate(masters, -1 - (int) self.generation());
        this.connection = new LeaderConnection(
                core,
                masters,
                address -> SimStream.open(sim, sim.master(address), this, self),
                LeaderConnection.Backoff.of(sim.schedule().seed() % 4 < 2, () -> 0),
                this::beforeSending);
    }

    WorkerCore core() {
        return core;
    }

    @Nullable
    SimExecutor executor() {
        return executor;
    }

    void start() {
        runOnce();
    }

    void died() {
        isRunning = false;
        connection.close();
    }

    boolean isDraining() {
        return isDraining;
    }

    /** Starts draining the worker. */
    void drain() {
        if (!isDraining) {
            isDraining = true;
            core.drain();
            events.schedule(GRACE, self, "give back", () -> {
                if (executor != null) {
                    core.running().forEach(executor::stop);
                }
            });
            runOnce();
        }
    }

    /**
     * Runs one iteration of the session loop: sends pending messages, or searches for the leader if there is no
     * connection.
     */
    void runOnce() {
        if (!isRunning) {
            return;
        }
        if (connection.act(nanos()) && isDraining && leaveDue == NEVER) {
            leaveDue = events.now() + LEAVE;
        }
        if (isDraining && core.isAttached() && core.isIdle() && events.now() >= leaveDue) {
            self.leave("drained");
            return;
        }
        long due = nextDue();
        if (due < wakeAt || wakeAt <= events.now()) {
            wakeAt = due;
            events.schedule(Math.max(0, due - events.now()), self, "wake", () -> {
                if (events.now() >= wakeAt) {
                    wakeAt = NEVER;
                    runOnce();
                }
            });
        }
    }

    private long nextDue() {
        long due = leaveDue > events.now() ? leaveDue : NEVER;
        return Math.min(due, (connection.dueAt() + NANOS_PER_MICRO - 1) / NANOS_PER_MICRO);
    }

    private long nanos() {
        return events.now() * NANOS_PER_MICRO;
    }

    private WorkerMessage beforeSending(WorkerMessage message) {
        if (message.hasHello()) {
            return message;
        }
        int free = Math.max(0, self.slots() - current().busy());
        int offered = message.getReport().getFreeSlots();
        SimCheck.OFFERED_SLOTS_ARE_FREE.require(
                offered <= free, self.id() + " offers " + offered + " slots but has " + free);
        if (message.getReport().getOutcomesCount() > 0
                && sim.random().occurs(RandomFault.KILL_AFTER_REPORT, self.node(), events.eventCount(), 0)) {
            events.schedule(EventQueue.MILLI, self, "kill", () -> self.crash(0, false));
        }
        return message;
    }

    @Override
    public void ready() {
        runOnce();
    }

    @Override
    public void received(SimStream from, LeaderMessage message) {
        if (message.hasProbeRequest()) {
            answerProbes(message.getProbeRequest(), from::send);
        } else if (connection.listensTo(from)) {
            receive(message, () -> connection.received(from, message, nanos()));
            runOnce();
        }
    }

    @Override
    public void closed(SimStream from, ErrorDetail why) {
        receive(LeaderMessage.getDefaultInstance(), () -> connection.closed(from, why, nanos()));
        runOnce();
    }

    private void receive(LeaderMessage message, Supplier<List<Instruction>> decide) {
        List<Instruction> instructions;
        try {
            instructions = decide.get();
        } catch (RuntimeException e) {
            throw new Violation(SimCheck.NO_CRASH, "worker " + self.id() + " cannot process a message: " + e, e);
        }
        for (Instruction instruction : instructions) {
            if (isRunning) {
                switch (instruction) {
                    case Instruction.Attach it -> attach(it);
                    case Instruction.Describe it -> current().describe(it.job());
                    case Instruction.UpdateMapOutputs it -> current().learn(it.changes());
                    case Instruction.Start it -> current().start(it.assignment());
                    case Instruction.Stop it -> current().stop(it.attempt());
                    case Instruction.GrantCommit it -> current().grantCommit(it.attempt());
                    case Instruction.Forget it -> forget(it);
                    case Instruction.Discard it -> self.discard(epoch(), it.output());
                    case Instruction.Abandon it -> abandon(it);
                    case Instruction.Reconnect _ -> {} // The connection has already reconnected.
                    case Instruction.End it -> end(it);
                }
            }
        }
        if (isRunning && core.isAttached()) {
            check(message);
        }
    }

    /** Checks the worker's state after it has processed {@code message}. */
    private void check(LeaderMessage message) {
        SimExecutor executing = current();
        long epoch = message.hasWelcome()
                ? message.getWelcome().getEpoch()
                : executing.token().getEpoch();
        boolean isOfEpoch =
                core.token().getEpoch() == epoch && executing.token().getEpoch() == epoch && self.keepsOnly(epoch);
        SimCheck.WORKER_KEEPS_ITS_EPOCH.require(
                isOfEpoch,
                self.id() + " is in epoch " + epoch + ", but reports epoch "
                        + core.token().getEpoch() + " and runs attempts of epoch "
                        + executing.token().getEpoch());
        Directive directive = message.getDirective();
        for (AttemptRef unwanted : directive.getStopList()) {
            checkStopped(executing, unwanted);
        }
        for (AttemptRef settled : directive.getSettledList()) {
            checkStopped(executing, settled);
        }
    }

    private void checkStopped(SimExecutor executing, AttemptRef attempt) {
        SimCheck.UNWANTED_IS_STOPPED.require(
                !executing.isStillRunning(attempt), self.id() + " did not stop " + attempt);
    }

    private SimExecutor current() {
        SimExecutor current = executor;
        if (current == null) {
            throw new Violation(SimCheck.NO_CRASH, "work is given to " + self.id() + " before it was welcomed");
        }
        return current;
    }

    private void attach(Instruction.Attach attach) {
        sim.costs().welcomed(self);
        sim.exits().welcomed(self);
        if (!attach.welcome().getRelayedBy().isEmpty()) {
            sim.cover(Coverage.SESSION_RELAYED);
        }
        if (attach.isNewEpoch()) {
            executor = new SimExecutor(self, core.token(), core, sim, this::runOnce);
        }
    }

    private void forget(Instruction.Forget instruction) {
        current().forget(instruction.job());
        self.deleteJob(core.token().getEpoch(), instruction.job());
    }

    private void abandon(Instruction.Abandon instruction) {
        SimExecutor old = executor;
        executor = null;
        if (old != null) {
            old.close();
        }
        self.deleteEpoch(instruction.epoch());
    }

    private void end(Instruction.End instruction) {
        if (instruction.why().getCode() == ErrorCode.SUPERSEDED) {
            sim.cover(Coverage.WORKER_SUPERSEDED);
        }
        self.leave("refused");
    }

    /** Returns the worker's current epoch, or 0 if it has none. */
    long epoch() {
        return core.token().getEpoch();
    }

    /** Answers the leader's requests to probe links, with the same connect timeout as a real worker. */
    private void answerProbes(ProbeRequest request, Consumer<WorkerMessage> reply) {
        ProbeResults.Builder results = ProbeResults.newBuilder().setId(request.getId());
        long duration = EventQueue.MILLI;
        for (ProbeTarget target : request.getTargetsList()) {
            SimProcess other = target.getAddress().startsWith("m")
                    ? sim.master(target.getAddress())
                    : sim.workerAt(Integer.parseInt(target.getAddress()));
            // The kernel accepts a connection for a paused process, but only the process can say who it is.
            boolean onlyConnects = target.getWorker().isEmpty();
            boolean isRejected = onlyConnects && other instanceof SimWorker worker && worker.isRejected();
            if ((other.isPaused() && !onlyConnects) || !sim.network().isConnected(self.node(), other.node())) {
                duration = PROBE_TIMEOUT;
                results.addErrors("no answer");
            } else if (other.isAlive() && !isRejected) {
                results.addErrors("");
            } else {
                results.addRefused(results.getErrorsCount()).addErrors("connection refused");
            }
        }
        WorkerMessage answer = WorkerMessage.newBuilder()
                .setReport(Report.newBuilder().setProbeResults(results))
                .build();
        sim.events().schedule(duration, self, "probed", () -> reply.accept(answer));
    }
}
