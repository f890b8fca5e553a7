package dev.jangada.core.policy;

import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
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
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Decides how long a job waits for the outputs on a suspected worker before it computes them again.
 *
 * <p>A job gives them up only when it has nothing else to run, and the worker has been away for a quarter of the time
 * that they would take to compute. That wait has an upper bound. It has a lower bound unless the worker's process is
 * known to have ended.
 *
 * <p>Holds one entry for each suspected worker. Not replicated and not thread-safe.
 */
public final class OutputWait {
    /** Waiting adds at most this fraction to the cost of a worker that is really gone. */
    private static final int SHARE_OF_WORK = 4;

    /** The upper bound for a process that has ended. A slow machine is no reason to scale it. */
    private static final long MAX_MILLIS_AFTER_EXIT = 120_000;

    private final long minMillis;
    private final long maxMillis;
    private final long extraGraceMillis;
    private Map<Absence, Long> waitedMillis = new LinkedHashMap<>();

    private record Absence(WorkerRef worker, long sinceMillis) {}

    /**
     * Creates the policy with the bounds of the wait, which starts when a worker is suspected.
     *
     * @param extraGraceMillis by how much a new leader waits longer than a lease before it suspects a worker
     */
    public OutputWait(long minMillis, long maxMillis, long extraGraceMillis) {
        this.extraGraceMillis = extraGraceMillis;
        this.minMillis = minMillis;
        this.maxMillis = maxMillis;
    }

    /**
     * Returns commands that give up the outputs which jobs have waited for long enough.
     *
     * @param passedMillis the time since the last call during which the leader ran
     * @param running the workers that the leader hears. Only time in which one of them could have computed the outputs
     *     counts, so that a restart of all workers loses nothing.
     * @param nowMillis the log time
     */
    public List<Command.GiveUpOutputs> expired(
            ClusterState state, long passedMillis, Predicate<WorkerId> running, long nowMillis) {
        OptionalLong survivorSince = state.suspected().isEmpty() ? OptionalLong.empty() : survivorSince(state, running);
        Map<Absence, Long> waited = new LinkedHashMap<>();
        List<Command.GiveUpOutputs> expired = new ArrayList<>();
        for (Worker worker : state.suspected()) {
            Absence absence = new Absence(worker.ref(), worker.sinceMillis());
            Long before = waitedMillis.get(absence);
            long millis;
            if (before != null) {
                millis = before + (survivorSince.isPresent() ? passedMillis : 0);
            } else if (survivorSince.isPresent()) {
                millis = waitedEarlier(worker, survivorSince.getAsLong(), nowMillis);
            } else {
                continue;
            }
            waited.put(absence, millis);
            if (millis < minMillis || worker.neededOutputs() == 0) {
                continue;
            }
            expired.addAll(expired(state, worker, millis, maxMillis));
        }
        waitedMillis = waited;
        return expired;
    }

    /** Returns since when the oldest of the running workers has been active, or empty if none is. */
    static OptionalLong survivorSince(ClusterState state, Predicate<WorkerId> running) {
        return state.workers().stream()
                .filter(worker -> worker.state() == WorkerState.ACTIVE && running.test(worker.id()))
                .mapToLong(Worker::sinceMillis)
                .min();
    }

    /**
     * Returns the time that a failover has already spent on a worker. If it did not count:
     *
     * <ol>
     *   <li>A machine with the leader and a worker loses its power. The new leader waits 10 s for that worker.
     *   <li>The job waits as long for its outputs as after a lease of 5 s, and again after each further failover.
     * </ol>
     */
    private long waitedEarlier(Worker worker, long survivorSinceMillis, long nowMillis) {
        boolean hadGrace = worker.loss().orElseThrow().kind() == WorkerLoss.Kind.MISSED_NEW_LEADER;
        long since = worker.sinceMillis() - (hadGrace ? extraGraceMillis : 0);
        return Math.max(0, nowMillis - Math.max(since, survivorSinceMillis));
    }

    /**
     * Returns commands that give up the outputs of workers whose process has ended. Only a restart can bring those
     * back, so no time is allowed for a pause.
     *
     * @param awayMillis the result of {@link ExitDetector#outlived}
     */
    public static List<Command.GiveUpOutputs> expiredAfterExit(ClusterState state, Map<WorkerId, Long> awayMillis) {
        List<Command.GiveUpOutputs> expired = new ArrayList<>();
        awayMillis.forEach((id, millis) -> state.worker(id)
                .filter(worker -> worker.neededOutputs() > 0)
                .ifPresent(worker -> expired.addAll(expired(state, worker, millis, MAX_MILLIS_AFTER_EXIT))));
        return expired;
    }

    private static List<Command.GiveUpOutputs> expired(ClusterState state, Worker worker, long millis, long maxMillis) {
        List<Command.GiveUpOutputs> expired = new ArrayList<>();
        for (Job job : state.liveJobs()) {
            if (isHeldUpBy(state, job, worker)
                    && millis >= Math.min(maxMillis, workMillis(state, job, worker) / SHARE_OF_WORK)) {
                expired.add(new Command.GiveUpOutputs(job.id(), worker.ref()));
            }
        }
        return expired;
    }

    /**
     * Returns whether the task of an attempt that could not fetch its input has to wait for a suspected worker, or for
     * the replacement of its outputs. The attempt has then not failed. This cannot repeat without end, because the task
     * is not assigned again until the input is back.
     */
    public static boolean explainsFailedFetch(ClusterState state, TaskId task) {
        return !state.suspected().isEmpty()
                && state.step(task.step())
                        .filter(step ->
                                state.awaitedWorker(step.job(), task.kind()).isPresent()
                                        || (task.kind() == TaskKind.REDUCE && !step.isCommitted(TaskKind.MAP)))
                        .isPresent();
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
        // If a map may come out different, all finished reduces run again with it.
        long reduceMillis = maps.size() > 0 && !step.isDeterministic()
                ? step.stage(TaskKind.REDUCE)
                        .map(stage -> stage.totals().runMillis())
                        .orElse(0L)
                : reduces.runMillis();
        return Math.max(longest, (maps.runMillis() + reduceMillis) / Math.max(1, slots));
    }
}
