package dev.jangada.core.policy;

import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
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

    /** The work of a step that a crash may undo. Shorter steps, as in most loops, are left to the checkpoints. */
    static final long LONG_STEP_MILLIS = 5_000;

    private Uploads() {}

    /**
     * Returns at most {@code limit} outputs. Parts of results come first, because their loss rolls a job back.
     *
     * @param nowMillis the leader's log time. That of the state stands still during a long, silent task
     */
    public static List<Attempt> due(ClusterState state, Worker worker, int limit, long nowMillis) {
        List<Attempt> parts = new ArrayList<>();
        List<Attempt> mapOutputs = new ArrayList<>();
        worker.unstoredOutputs().forEach((id, outputs) -> {
            Step step = state.step(id).orElseThrow();
            boolean storesAll = storesAll(worker, step);
            boolean isAwaited = storesAll || StoredOutputs.isAwaited(step);
            if (StoredOutputs.isPossible(step) && (isAwaited || protectsLongStep(step, nowMillis))) {
                TaskKind producer = StepResult.producerKind(step);
                for (Attempt output : outputs) {
                    if (!isAwaited && output.uploadFailures() >= Limits.UPLOAD_FAILURES) {
                        continue; // Nothing else would end the retries on a full or read-only storage.
                    }
                    if (output.task().kind() == producer) {
                        parts.add(output);
                    } else if (storesAll) {
                        mapOutputs.add(output);
                    }
                }
            }
        });
        return Stream.concat(parts.stream(), mapOutputs.stream()).limit(limit).toList();
    }

    /**
     * Returns whether the current step may read a result, and either that step or the one before it is long. The step
     * does not wait for these uploads. Without them:
     *
     * <ol>
     *   <li>The first step of a join reads the small side in a second on w1, so no checkpoint is due.
     *   <li>The second step runs for an hour on all workers, and w1 dies.
     *   <li>The job rolls back, and discards the finished tasks of all workers.
     * </ol>
     */
    private static boolean protectsLongStep(Step result, long nowMillis) {
        Job job = result.job();
        if (!result.isResultNeeded() || job.spec().options().checkpointMillis() == 0) {
            return false;
        }
        Step current = job.currentStep();
        List<StepId> reads = current.spec().reads();
        Step previous = job.step(reads.get(reads.size() - 1)).orElseThrow();
        return nowMillis - current.beganMillis() >= LONG_STEP_MILLIS
                || current.beganMillis() - previous.startedMillis() >= LONG_STEP_MILLIS;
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
