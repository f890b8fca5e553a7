package dev.jangada.core.policy;

import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.HeldOutputs;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.StoredOutputs;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Selects the outputs that a worker should copy to the storage now. The choice affects only the cost of a job, never
 * its result.
 */
public final class Uploads {
    private static final long FIRST_RETRY_MILLIS = 1_000;
    private static final long MAX_RETRY_MILLIS = 30_000;

    /** The work that a crash may undo, however large the results are. */
    static final long MAX_RISK_MILLIS = 5_000;

    /** The work that a crash may undo if the results are small. A shorter job stores nothing. */
    static final long MIN_RISK_MILLIS = 1_000;

    /** A storage that takes 100 MB/s is then busy for at most a twentieth of the time. */
    private static final long BYTES_PER_MILLI_AT_RISK = 5_000;

    /** A file and its log entry cost about as much as these bytes. */
    private static final long BYTES_PER_PART = 200_000;

    /** Large results of short steps are stored at most this often in a checkpoint interval: every 5 s by default. */
    private static final int SERIES_PER_INTERVAL = 6;

    private Uploads() {}

    /**
     * Returns at most {@code limit} outputs. Parts of results come first, because their loss rolls a job back.
     *
     * @param nowMillis the leader's log time. That of the state stands still during a long, silent task
     */
    public static List<Attempt> due(ClusterState state, Worker worker, int limit, long nowMillis) {
        List<Attempt> due = new ArrayList<>();
        for (boolean isPart : List.of(true, false)) {
            for (StepId id : worker.stepsWithOutputs()) {
                Step step = state.step(id).orElseThrow();
                TaskKind kind = isPart ? StepResult.producerKind(step) : TaskKind.MAP;
                int count = Math.min(limit - due.size(), countDue(worker, step, kind, nowMillis));
                if (count > 0 && isPart == (kind == StepResult.producerKind(step))) {
                    worker.outputs(id, kind).stream().limit(count).forEach(due::add);
                }
            }
        }
        return due;
    }

    /**
     * Returns at most {@code limit} outputs for a worker that is short of disk space, from the job that holds the most.
     */
    public static List<Attempt> dueToFreeSpace(ClusterState state, Worker worker, int limit) {
        return DiskHolder.on(state, List.of(worker)).stream()
                .filter(DiskHolder::canStore)
                .flatMap(holder -> worker.stepsWithOutputs().stream()
                        .filter(step -> step.job().equals(holder.job())))
                .filter(step -> StoredOutputs.isPossible(state.step(step).orElseThrow()))
                .flatMap(step -> Stream.of(worker.outputs(step, TaskKind.MAP), worker.outputs(step, TaskKind.REDUCE)))
                .flatMap(outputs -> outputs.stream().limit(Math.min(limit, outputs.sizeWithRetries())))
                .limit(limit)
                .toList();
    }

    /** Returns how many outputs of a stage a worker should copy. They are the first ones of its outputs. */
    public static int countDue(Worker worker, Step step, TaskKind kind, long nowMillis) {
        HeldOutputs outputs = worker.outputs(step.id(), kind);
        boolean storesAll = storesAll(worker, step);
        boolean isPart = kind == StepResult.producerKind(step);
        if (outputs.size() == 0 || !StoredOutputs.isPossible(step) || !(isPart || storesAll)) {
            return 0;
        }
        boolean isAwaited = storesAll || StoredOutputs.isAwaited(step);
        // If nobody waits for an upload, nothing else would end its retries on a full or read-only storage.
        int count = isAwaited ? outputs.size() : outputs.sizeWithRetries();
        return (isAwaited || protectsWork(step, nowMillis)) ? count : 0;
    }

    /**
     * Returns whether the current step may read a result, and enough work is at risk. The step does not
     * wait for these uploads. Without them:
     *
     * <ol>
     *   <li>The first step of a join reads the small side in a second on w1, so no checkpoint is due.
     *   <li>The second step runs for an hour on all workers, and w1 dies.
     *   <li>The job rolls back, and discards the finished tasks of all workers.
     * </ol>
     */
    private static boolean protectsWork(Step result, long nowMillis) {
        Job job = result.job();
        if (!result.isResultNeeded() || job.spec().options().checkpointMillis() == 0) {
            return false;
        }
        Step current = job.currentStep();
        List<StepId> reads = current.spec().reads();
        Step previous = job.step(reads.get(reads.size() - 1)).orElseThrow();
        long allowed = allowedRiskMillis(current);
        return nowMillis - current.beganMillis() >= allowed
                || current.beganMillis() - previous.startedMillis() >= allowed
                || endsLongSeries(current, allowed, nowMillis);
    }

    /** Returns how much work must be at risk before it pays to store the inputs of a step. It follows their size. */
    private static long allowedRiskMillis(Step current) {
        long bytes = 0;
        for (Step input : current.job().results(current)) {
            Stage parts = input.stage(StepResult.producerKind(input)).orElseThrow();
            if (parts.stored() < parts.size()) {
                bytes += parts.totals().outputBytes() + parts.size() * BYTES_PER_PART;
            }
        }
        return Math.clamp(bytes / BYTES_PER_MILLI_AT_RISK, MIN_RISK_MILLIS, MAX_RISK_MILLIS);
    }

    /**
     * Returns whether short steps, as in a loop, have added up to a long one. If the storage is slower than the steps,
     * each input is released before it is stored. The uploads then stop, until a step waits for a checkpoint.
     */
    private static boolean endsLongSeries(Step current, long allowedMillis, long nowMillis) {
        Job job = current.job();
        long longest = Math.max(MAX_RISK_MILLIS, job.spec().options().checkpointMillis() / SERIES_PER_INTERVAL);
        long since = Math.max(job.startedMillis(), job.checkpoints().sinceMillis());
        return nowMillis - since >= (double) longest * allowedMillis / MAX_RISK_MILLIS
                && current.beganMillis() - since < 2 * longest;
    }

    /** Returns whether the worker stores every needed output of the step, and not only the parts of a checkpoint. */
    static boolean storesAll(Worker worker, Step step) {
        return worker.profile().isPreemptible()
                || worker.state() == WorkerState.DRAINING
                || step.job().isSuspended();
    }

    /** Returns the pause after a failed upload of {@code output}. It doubles from 1 s up to 30 s. */
    public static long retryMillis(Attempt output) {
        return Math.min(MAX_RETRY_MILLIS, FIRST_RETRY_MILLIS << Math.max(0, output.uploadFailures() - 1));
    }
}
