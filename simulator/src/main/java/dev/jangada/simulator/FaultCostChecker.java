package dev.jangada.simulator;

import dev.jangada.core.WorkerRef;
import dev.jangada.core.event.Event;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.event.EventQueue;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks the cost of faults: a worker is fenced, or its finished tasks are rerun, only if a fault has touched that
 * worker.
 *
 * <p>A fault touches a worker if it hits the worker's process, its disk or one of its links. A fault of a master
 * touches no worker. A worker stays touched for the rest of the run.
 */
final class FaultCostChecker {
    private static final long CUT_FOUND_WITHIN = 40 * EventQueue.SECOND;

    private final Simulation sim;
    private final Set<String> touched = new HashSet<>();
    private final Set<String> welcomed = new HashSet<>();

    /** The term in which the only master was first isolated, or -1. */
    private long isolatedTerm = -1;

    FaultCostChecker(Simulation sim) {
        this.sim = sim;
    }

    /** Records a fault of a worker. */
    void touch(SimWorker worker) {
        touched.add(worker.id());
    }

    /** Records a fault of the link between two nodes of the network. */
    void touchLink(int from, int to) {
        for (SimWorker worker : sim.workers()) {
            if (worker.node() == from || worker.node() == to) {
                touch(worker);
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

    /** Checks that tasks stop reading across a lasting cut, once the leader has had time to find it. */
    void fetchMeetsCut(SimWorker reader, SimWorker holder) {
        ShadowState.require(
                sim.events().now() - sim.schedule().healAt() < CUT_FOUND_WITHIN,
                SimCheck.CUT_IS_AVOIDED,
                reader.id() + " still reads from " + holder.id() + ", which it cannot reach");
    }

    void onEvent(Event event) {
        if (event instanceof Event.WorkerFenced fenced) {
            String worker = fenced.worker().worker().value();
            if (!welcomed.contains(worker) || isIsolationUndetectable()) {
                touched.add(worker);
            }
            require(fenced.worker(), SimCheck.HEALTHY_IS_NOT_FENCED, "is fenced: " + fenced.reason());
        } else if (event instanceof Event.MapOutputsLost lost) {
            require(lost.holder(), SimCheck.FINISHED_WORK_IS_KEPT, "loses map outputs: " + lost.cause());
        } else if (event instanceof Event.ReduceOutputsLost lost) {
            require(lost.holder(), SimCheck.FINISHED_WORK_IS_KEPT, "loses reduce outputs: " + lost.cause());
        } else if (event instanceof Event.StepsUndone undone) {
            ShadowState.require(
                    !touched.isEmpty(),
                    SimCheck.FINISHED_WORK_IS_KEPT,
                    "no fault touched a worker, but steps of " + undone.job() + " were rolled back: " + undone.cause());
        }
    }

    private void require(WorkerRef worker, SimCheck check, String what) {
        ShadowState.require(
                touched.contains(worker.worker().value()), check, "no fault touched " + worker + ", but it " + what);
    }
}
