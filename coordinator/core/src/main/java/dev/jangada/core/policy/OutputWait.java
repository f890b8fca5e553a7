package dev.jangada.core.policy;

import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.HeldOutputs;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.StoredOutputs;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides how long a job waits for the outputs on a suspected worker before it computes them again.
 *
 * <p>A job gives them up only when it has nothing else to run, and the worker has been away for a quarter of the time
 * that they would take to compute. That wait has a lower and an upper bound.
 *
 * <p>Holds one entry for each suspected worker. Not replicated and not thread-safe.
 */
public final class OutputWait {
    /** Waiting adds at most this fraction to the cost of a worker that is really gone. */
    private static final int SHARE_OF_WORK = 4;

    private final long minMillis;
    private final long maxMillis;
    private Map<Absence, Long> waitedMillis = new LinkedHashMap<>();

    private record Absence(WorkerRef worker, long sinceMillis) {}

    /** Creates the policy with the bounds of the wait, which starts when a worker is suspected. */
    public OutputWait(long minMillis, long maxMillis) {
        this.minMillis = minMillis;
        this.maxMillis = maxMillis;
    }

    /**
     * Returns commands that give up the outputs which jobs have waited for long enough.
     *
     * @param passedMillis the time since the last call during which the leader ran and another worker could have
     *     computed the outputs. Other time does not count, so that a restart of all workers loses nothing.
     */
    public List<Command.GiveUpOutputs> expired(ClusterState state, long passedMillis) {
        Map<Absence, Long> waited = new LinkedHashMap<>();
        List<Command.GiveUpOutputs> expired = new ArrayList<>();
        for (Worker worker : state.suspected()) {
            Absence absence = new Absence(worker.ref(), worker.sinceMillis());
            Long before = waitedMillis.get(absence);
            long millis = before == null ? 0 : before + passedMillis;
            waited.put(absence, millis);
            if (millis < minMillis || worker.neededOutputs() == 0) {
                continue;
            }
            for (Job job : state.liveJobs()) {
                if (isHeldUpBy(state, job, worker)
                        && millis >= Math.min(maxMillis, workMillis(state, job, worker) / SHARE_OF_WORK)) {
                    expired.add(new Command.GiveUpOutputs(job.id(), worker.ref()));
                }
            }
        }
        waitedMillis = waited;
        return expired;
    }

    /**
     * Returns whether a job needs outputs from a suspected worker, and has no other task to start. Running tasks do not
     * count as a need: they have read their input, or they end when they learn of the suspicion.
     */
    public static boolean isHeldUpBy(ClusterState state, Job job, Worker worker) {
        Step step = job.currentStep();
        if (job.isSuspended() || (worker.neededOutputs(step.id()) == 0 && !worker.holdsInputOf(step))) {
            return false;
        }
        int waiting = 0;
        for (Stage stage : step.stages()) {
            if (stage.count(TaskState.READY) > 0 && state.isAssignable(job, stage.kind())) {
                return false;
            }
            waiting += stage.count(TaskState.READY) + stage.count(TaskState.BLOCKED);
        }
        boolean holdsResult = step.next().isPresent() && worker.holds(step, StepResult.producerKind(step));
        return waiting > 0 || holdsResult || StoredOutputs.isWaiting(step);
    }

    /** Estimates how long the job would take to replace the worker's outputs. */
    private static long workMillis(ClusterState state, Job job, Worker worker) {
        Step step = job.currentStep();
        if (worker.holdsInputOf(step)) {
            long since =
                    job.checkpoints().latest().isPresent() ? job.checkpoints().sinceMillis() : job.startedMillis();
            return worker.sinceMillis() - since;
        }
        HeldOutputs maps = worker.outputs(step.id(), TaskKind.MAP);
        HeldOutputs reduces = worker.outputs(step.id(), TaskKind.REDUCE);
        long slots = state.workers().stream()
                .filter(other -> other.state() == WorkerState.ACTIVE)
                .mapToLong(other -> other.profile().slots())
                .sum();
        long longest = Math.max(maps.maxRunMillis(), reduces.maxRunMillis());
        return Math.max(longest, (maps.runMillis() + reduces.runMillis()) / Math.max(1, slots));
    }
}
