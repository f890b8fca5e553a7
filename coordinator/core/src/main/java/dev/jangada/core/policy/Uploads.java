package dev.jangada.core.policy;

import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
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

    private Uploads() {}

    /** Returns at most {@code limit} outputs. Parts of results come first, because their loss rolls a job back. */
    public static List<Attempt> due(ClusterState state, Worker worker, int limit) {
        List<Attempt> parts = new ArrayList<>();
        List<Attempt> mapOutputs = new ArrayList<>();
        worker.unstoredOutputs().forEach((id, outputs) -> {
            Step step = state.step(id).orElseThrow();
            boolean storesAll = storesAll(worker, step);
            if (StoredOutputs.isPossible(step) && (storesAll || StoredOutputs.isAwaited(step))) {
                TaskKind producer = StepResult.producerKind(step);
                for (Attempt output : outputs) {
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
