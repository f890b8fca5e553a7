package dev.jangada.simulator;

import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.event.SimProcess;
import dev.jangada.simulator.schedule.SimFault;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Injects the timed faults of a schedule and heals them. */
final class FaultInjector {
    private static final long REPLACE = 2 * EventQueue.SECOND;
    private static final long LONGEST_OVERSTAY = 18 * EventQueue.SECOND;
    private static final long FOR_GOOD = Long.MAX_VALUE / 4;
    private static final long FLAP = 80 * EventQueue.MILLI;

    private final Simulation sim;

    FaultInjector(Simulation sim) {
        this.sim = sim;
    }

    void plan() {
        long healAt = sim.schedule().healAt();
        for (SimFault fault : sim.schedule().faults()) {
            if (fault.at() < healAt) {
                long length = Math.min(fault.length(), healAt - fault.at());
                sim.events().schedule(fault.at(), "fault", () -> {
                    sim.events().addToTrace(fault.kind().name(), fault.target());
                    inject(fault, length);
                });
            }
        }
        if (healAt != Long.MAX_VALUE) {
            sim.events().schedule(healAt, "heal", this::heal);
        }
    }

    /**
     * Keeps workers available once the faults have stopped. It restarts dead workers and replaces draining ones,
     * because a job may wait for a new worker while the draining workers wait for the job.
     */
    private void heal() {
        sim.events().schedule(REPLACE, "heal", this::heal);
        for (SimWorker worker : sim.firstWorkers()) {
            if (isDraining(worker)) {
                worker.leave("drained no longer");
            }
            if (worker.isGone()) {
                worker.revive();
            }
        }
    }

    /**
     * Returns whether the worker itself or the masters consider it draining. A process that has reconnected does not
     * know that it was drained or retired, and waits for tasks until it is replaced.
     */
    private boolean isDraining(SimWorker worker) {
        SimSession session = worker.session();
        if (session != null && session.isDraining()) {
            return true;
        }
        boolean isAttached = session != null && session.core().isAttached();
        return sim.furthestMaster()
                .map(ahead -> ahead.core()
                        .read(state -> state.worker(new WorkerId(worker.id()))
                                .filter(known -> known.state() == WorkerState.DRAINING
                                        || (known.state() == WorkerState.GONE && isAttached))
                                .isPresent()))
                .orElse(false);
    }

    private void inject(SimFault fault, long length) {
        switch (fault.kind()) {
            case CRASH_MASTER -> master(fault).crash(length);
            case UPGRADE_MASTER -> master(fault).upgrade(length);
            case CRASH_ALL_MASTERS -> sim.masters().forEach(master -> master.crash(length));
            case PAUSE_MASTER -> pause(master(fault), length);
            case ELECT -> {
                SimMaster master = master(fault);
                if (master.isAlive() && !master.isPaused()) {
                    master.raft().startElection();
                }
            }
            case JUMP_CLOCK -> master(fault).jumpClock(fault.length());
            case CRASH_WORKER -> crash(worker(fault), length, false, fault.other());
            case CRASH_ALL_WORKERS -> crashAllWorkers(length);
            case REJECT_WORKER -> reject(touched(fault), length);
            case FORGET_WORKER -> crash(worker(fault), length, true, 1);
            case OVERSTAY_WORKER -> overstay(worker(fault), fault);
            case FENCE_WORKER -> pauseAndFence(touched(fault), length);
            case KILL_WORKER -> worker(fault).leave("killed");
            case PAUSE_WORKER -> {
                sim.costs().away(worker(fault), length);
                pause(worker(fault), length);
            }
            case DOUBLE_WORKER -> sim.startDuplicateWorker(touched(fault));
            case DRAIN_WORKER -> {
                SimSession session = touched(fault).session();
                if (session != null) {
                    session.drain();
                }
            }
            case PAUSE_JOB, BUG_IN_JOB, LONG_JOB, KILLER_TASK, SET_PRIORITY -> {
                // The client or the attempts of the job act on these.
            }
            case REST_WORKER -> drainAndResume(new WorkerId(touched(fault).id()), length);
            case CUT, ISOLATE, SPLIT_MASTERS, FLAP -> breakNetwork(fault, length);
            case FREEZE_LEADER -> leader(fault).freeze();
            case UNPLUG_LEADER -> {
                SimMaster leader = leader(fault);
                leader.markPermanentlyDown();
                isolate(leader.node(), FOR_GOOD);
            }
            case CUT_LEADER_FROM_WORKERS -> {
                int leader = leader(fault).node();
                for (int node = sim.masters().size(); node < sim.network().nodes(); node++) {
                    if (node != sim.masters().size() + sim.firstWorkers().size()) { // Except the clients' node.
                        cutBothWays(leader, node, FOR_GOOD);
                    }
                }
            }
            case FREEZE_WORKER -> touched(fault).freeze();
            case SPLIT_WORKERS -> splitWorkers(fault.target());
        }
    }

    private static void crash(SimWorker worker, long length, boolean sameIncarnation, int lostShare) {
        if (worker.isAlive() && lostShare > 0) {
            worker.loseFiles(lostShare);
        }
        worker.crash(length, sameIncarnation);
    }

    private void crashAllWorkers(long length) {
        List<SimWorker> workers = sim.workers();
        for (int i = 0; i < workers.size(); i++) {
            workers.get(i).restart(length * (i + 1) / workers.size(), false);
        }
    }

    private void reject(SimWorker worker, long length) {
        worker.setRejected(true);
        sim.events().schedule(length, "restore port", () -> worker.setRejected(false));
        for (long at = 0; at < length; at += EventQueue.SECOND) {
            sim.events().schedule(at, "reject", () -> {
                sim.masters().forEach(master -> master.resetStreamsOf(worker));
                pause(worker, EventQueue.SECOND / 2);
            });
        }
    }

    private void overstay(SimWorker worker, SimFault fault) {
        if (worker.outputs() == 0 || !worker.isAlive() || worker.isPaused()) {
            if (sim.events().now() < fault.at() + REPLACE) {
                sim.events().schedule(FLAP, "fault", () -> overstay(worker, fault));
            }
            return;
        }
        long longest = Math.max(LONGEST_OVERSTAY, fault.length());
        sim.costs().away(worker, longest);
        worker.setDiskAway(true);
        if (fault.other() == 0) {
            worker.pause();
        } else {
            worker.crash(longest, false);
        }
        long life = worker.generation();
        AtomicBoolean isOver = new AtomicBoolean();
        Runnable end = () -> {
            worker.setDiskAway(false);
            if (isOver.getAndSet(true) || worker.generation() != life || worker.isGone()) {
                return;
            }
            sim.costs().returned();
            if (fault.other() != 0) {
                worker.revive();
            } else if (worker.isAlive()) {
                worker.resume();
            }
        };
        sim.events().schedule(longest, "return", end);
        sim.costs().onceGivenUp(worker, () -> sim.events().schedule(fault.length(), "return", end));
    }

    private void splitWorkers(int firstMachine) {
        List<SimWorker> workers = sim.firstWorkers();
        int hosts = sim.schedule().hosts();
        for (int from = 0; from < workers.size(); from++) {
            for (int to = 0; to < workers.size(); to++) {
                if ((from % hosts < firstMachine) != (to % hosts < firstMachine)) {
                    sim.costs().damage(workers.get(from));
                    cut(workers.get(from).node(), workers.get(to).node(), FOR_GOOD);
                }
            }
        }
    }

    private void isolate(int target, long length) {
        sim.costs().isolated(target);
        for (int node = 0; node < sim.network().nodes(); node++) {
            cutBothWays(target, node, length);
        }
    }

    private SimMaster leader(SimFault fault) {
        return sim.masters().stream()
                .filter(master -> master.leadingTerm() > 0)
                .max(Comparator.comparingLong(SimMaster::leadingTerm))
                .orElse(master(fault));
    }

    private SimWorker touched(SimFault fault) {
        sim.costs().damage(worker(fault));
        return worker(fault);
    }

    private void breakNetwork(SimFault fault, long length) {
        if (fault.kind() != SimFault.Kind.SPLIT_MASTERS) {
            sim.costs()
                    .touchLink(fault.target(), fault.kind() == SimFault.Kind.ISOLATE ? fault.target() : fault.other());
        }
        switch (fault.kind()) {
            case CUT -> cut(fault.target(), fault.other(), length);
            case ISOLATE -> isolate(fault.target(), length);
            case SPLIT_MASTERS -> split(fault.target(), length);
            case FLAP -> {
                for (long at = 0; at < length; at += 2 * FLAP) {
                    sim.events().schedule(at, "flap", () -> cutBothWays(fault.target(), fault.other(), FLAP));
                }
            }
            default -> throw new IllegalArgumentException(fault + " is not a network fault");
        }
    }

    private void split(int first, long length) {
        for (int one = 0; one < first; one++) {
            for (int other = first; other < sim.masters().size(); other++) {
                cutBothWays(one, other, length);
            }
        }
    }

    private void cutBothWays(int one, int other, long length) {
        cut(one, other, length);
        cut(other, one, length);
    }

    private void cut(int from, int to, long length) {
        sim.network().cut(from, to, true);
        sim.events().schedule(length, "restore link", () -> sim.network().cut(from, to, false));
    }

    private void pause(SimProcess process, long length) {
        if (process.isAlive()) {
            long life = process.generation();
            process.pause();
            sim.events().schedule(length, "resume", () -> {
                if (process.generation() == life) {
                    process.resume();
                }
            });
        }
    }

    private SimMaster master(SimFault fault) {
        return sim.masters().get(fault.target() % sim.masters().size());
    }

    private SimWorker worker(SimFault fault) {
        List<SimWorker> workers = sim.firstWorkers();
        return workers.get(fault.target() % workers.size());
    }

    private void pauseAndFence(SimWorker worker, long length) {
        SimSession session = worker.session();
        if (session != null && session.epoch() > 0) {
            WorkerId id = new WorkerId(worker.id());
            pause(worker, length);
            operate(
                    new Command.FenceWorker(new WorkerRef(id, session.epoch()), WorkerLoss.of(WorkerLoss.Kind.SILENT)),
                    id);
        }
    }

    private void drainAndResume(WorkerId worker, long length) {
        operate(new Command.DrainWorker(worker), worker);
        sim.events().schedule(length, "operator", () -> operate(new Command.ResumeWorker(worker), worker));
    }

    /** Sends an operator's command to every master that acts as leader, without waiting for a response. */
    private void operate(Command command, WorkerId worker) {
        Observation event = new Observation.Revoked("operator", "worker/" + worker);
        for (SimMaster master : sim.masters()) {
            if (master.leadingTerm() > 0) {
                for (Command each : List.of(new Command.RecordEvent(event), command)) {
                    var unused = master.submit(each);
                }
            }
        }
    }
}
