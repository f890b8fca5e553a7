package dev.jangada.simulator;

import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.schedule.RandomFault;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the cost of faults. A worker is suspected only if a fault has touched it. Its finished tasks are rerun only if
 * a fault has damaged it, has ended its process but not those of all workers, or has kept it away for more than 10 s.
 * When it returns, the outputs that were given up are used.
 *
 * <p>A pause or a restart touches a worker. A fault of its disk or of one of its links damages it. A fault of a master
 * does neither. A worker stays touched or damaged for the rest of the run.
 */
final class FaultCostChecker {
    private static final long CUT_FOUND_WITHIN = 40 * EventQueue.SECOND;
    private static final long FREE_ABSENCE = 10 * EventQueue.SECOND;

    private final Simulation sim;
    private final Set<String> touched = new HashSet<>();
    private final Set<String> damaged = new HashSet<>();
    private final Set<String> crashed = new HashSet<>();
    private final Map<String, Long> awayMicros = new HashMap<>();
    private final Map<String, Long> cutMetAt = new HashMap<>();
    private final Map<String, Runnable> afterGiveUp = new HashMap<>();
    /** The map tasks whose outputs were given up, and have not been computed again. */
    private final Map<TaskId, WorkerRef> givenUp = new LinkedHashMap<>();

    private final Set<String> welcomed = new HashSet<>();

    /** The term in which the only master was first isolated, or -1. */
    private long isolatedTerm = -1;

    /** When a worker last returned after a long absence, which can outlast the other faults. */
    private long returnedAt;

    FaultCostChecker(Simulation sim) {
        this.sim = sim;
    }

    /** Records a fault that may cost a worker its outputs. */
    void damage(SimWorker worker) {
        touched.add(worker.id());
        damaged.add(worker.id());
    }

    /** Records a pause or a restart that takes {@code micros}. */
    void away(SimWorker worker, long micros) {
        touched.add(worker.id());
        awayMicros.merge(worker.id(), micros, Long::sum);
    }

    /** Records the return of a worker. Its slots can move the tasks to the other side of a cut. */
    void returned() {
        returnedAt = sim.events().now();
    }

    /** Records the end of a process that other workers may outlive. */
    void crashed(SimWorker worker) {
        crashed.add(worker.id());
    }

    /** Returns whether a fault has touched a worker. */
    boolean isTouched(SimWorker worker) {
        return touched.contains(worker.id());
    }

    /** Runs {@code then} when a job next gives up the outputs of a worker. */
    void onceGivenUp(SimWorker worker, Runnable then) {
        afterGiveUp.put(worker.id(), then);
    }

    /** Records a fault of the link between two nodes of the network. */
    void touchLink(int from, int to) {
        for (SimWorker worker : sim.workers()) {
            if (worker.node() == from || worker.node() == to) {
                damage(worker);
            }
        }
    }

    /** Records that a worker has received a Welcome. Before its first one, it has no work that a fence could cost. */
    void welcomed(SimWorker worker) {
        welcomed.add(worker.id());
    }

    /** Records that a node has lost all of its links. */
    void isolated(int node) {
        if (sim.masters().size() == 1 && sim.masters().get(0).node() == node && isolatedTerm < 0) {
            isolatedTerm = sim.masters().get(0).leadingTerm();
        }
    }

    /**
     * Returns whether the only master was isolated and could not know it. A leader suspects its own network only if
     * several workers that it has heard in its term fall silent together.
     */
    private boolean isIsolationUndetectable() {
        return isolatedTerm >= 0
                && (sim.masters().get(0).leadingTerm() != isolatedTerm
                        || welcomed.stream()
                                        .filter(worker -> !touched.contains(worker))
                                        .count()
                                < 2);
    }

    /**
     * Checks that tasks stop reading across a lasting cut, once the leader has had time to find it. Outputs behind the
     * cut are given up only when they are needed, so a late step may still try to read them for a while.
     */
    void fetchMeetsCut(SimWorker reader, SimWorker holder, String step) {
        long now = sim.events().now();
        long firstMet = cutMetAt.computeIfAbsent(step, first -> now);
        // A stored copy that the storage has lost is tried several times, each time with the holder first.
        long limit = CUT_FOUND_WITHIN * (sim.schedule().rates().containsKey(RandomFault.LOSE_CHECKPOINT) ? 2 : 1);
        SimCheck.CUT_IS_AVOIDED.require(
                now - Math.max(sim.schedule().healAt(), returnedAt) < limit || now - firstMet < CUT_FOUND_WITHIN / 2,
                reader.id() + " still reads from " + holder.id() + ", which it cannot reach");
    }

    void onEvent(Command command, Event event) {
        if (event instanceof Event.WorkerSuspected suspected) {
            checkTouched(suspected.worker(), "is suspected: " + suspected.reason());
        } else if (event instanceof Event.WorkerFenced fenced) {
            checkTouched(fenced.worker(), "is fenced: " + fenced.reason());
        } else if (event instanceof Event.MapOutputsLost lost) {
            checkMayLose(lost.holder(), "loses map outputs: " + lost.cause());
            if (command instanceof Command.GiveUpOutputs) {
                lost.maps().forEach(map -> givenUp.put(new TaskId(lost.step(), TaskKind.MAP, map), lost.holder()));
            }
        } else if (event instanceof Event.ReduceOutputsLost lost) {
            checkMayLose(lost.holder(), "loses reduce outputs: " + lost.cause());
        } else if (event instanceof Event.StepsUndone undone) {
            SimCheck.FINISHED_WORK_IS_KEPT.require(
                    touched.stream().anyMatch(this::mayLose),
                    "no worker has lost anything, but steps of " + undone.job() + " were rolled back: "
                            + undone.cause());
        } else if (event instanceof Event.AttemptCommitted committed) {
            givenUp.remove(committed.attempt().task());
        } else if (event instanceof Event.CommitGranted granted) {
            givenUp.remove(granted.attempt().task());
        } else if (event instanceof Event.OutputsRestored restored) {
            restored.outputs().forEach(output -> givenUp.remove(output.task()));
        } else if (event instanceof Event.StepEnded ended) {
            givenUp.keySet().removeIf(task -> task.step().equals(ended.step()));
        } else if (event instanceof Event.JobSuspended suspended) {
            givenUp.keySet().removeIf(task -> task.job().equals(suspended.job()));
        }
    }

    /** Checks a whole decision, after its events. */
    void onDecision(Command command, Decision decision) {
        if (command instanceof Command.GiveUpOutputs giveUp
                && !decision.events().isEmpty()) {
            sim.cover(Coverage.OUTPUTS_GIVEN_UP);
            Optional.ofNullable(afterGiveUp.remove(giveUp.worker().worker().value()))
                    .ifPresent(Runnable::run);
        }
        for (Event event : decision.events()) {
            if (event instanceof Event.WorkerReturned returned) {
                boolean hasUnused = givenUp.values().removeIf(returned.worker()::equals);
                SimCheck.RETURNED_OUTPUTS_ARE_USED.require(
                        !hasUnused
                                || damaged.contains(returned.worker().worker().value()),
                        returned.worker() + " has returned with outputs that are computed again nevertheless");
            }
        }
    }

    /** Returns whether no worker is damaged or suspected. */
    boolean areAllBack() {
        return damaged.isEmpty() && !sim.checker().shadow().suspectsAny();
    }

    private boolean mayLose(String worker) {
        return damaged.contains(worker)
                || crashed.contains(worker)
                || awayMicros.getOrDefault(worker, 0L) > FREE_ABSENCE;
    }

    private void checkTouched(WorkerRef ref, String what) {
        String worker = ref.worker().value();
        if (!welcomed.contains(worker) || isIsolationUndetectable()) {
            touched.add(worker);
        }
        SimCheck.HEALTHY_IS_NOT_SUSPECTED.require(
                touched.contains(worker), "no fault touched " + ref + ", but it " + what);
    }

    private void checkMayLose(WorkerRef worker, String what) {
        SimCheck.FINISHED_WORK_IS_KEPT.require(
                mayLose(worker.worker().value()),
                worker + " was paused, or restarted with all workers, for at most 10 s, but it " + what);
    }
}
