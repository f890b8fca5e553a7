package dev.jangada.core.policy;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.internal.SplitAffinity;
import dev.jangada.core.Blob;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Worker;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the preferred worker of a map task that reads a named data set, so that the task finds its partition in that
 * worker's cache.
 *
 * <p>It uses rendezvous hashing (Thaler and Ravishankar, 1998) of the split's {@link SplitAffinity} and the worker id.
 * Workers need not report their cache contents, and adding or removing a worker moves only that worker's share.
 */
final class Affinity {
    /** The maximum number of ready tasks to examine per job. Each one costs a hash per worker. */
    private static final int WINDOW = 128;

    private Affinity() {}

    /** Returns the preferred workers of the job's first ready map tasks, in task order. */
    static Map<TaskId, WorkerRef> preferredWorkers(ClusterState state, Job job) {
        Map<TaskId, WorkerRef> preferred = new LinkedHashMap<>();
        Optional<Stage> maps = job.stage(TaskKind.MAP);
        int index = maps.map(stage -> stage.nextReady(0)).orElse(-1);
        for (;
                index >= 0 && preferred.size() < WINDOW && hasAffinity(job, index);
                index = maps.get().nextReady(index + 1)) {
            TaskId task = maps.get().id(index);
            owner(state, job.splits().get(index)).ifPresent(worker -> preferred.put(task, worker));
        }
        return preferred;
    }

    private static boolean hasAffinity(Job job, int index) {
        List<Blob> splits = job.splits();
        return index < splits.size()
                && splits.get(index).size() >= SplitAffinity.BYTES
                && splits.get(index).byteAt(0) == SplitAffinity.MARK;
    }

    private static Optional<WorkerRef> owner(ClusterState state, Blob split) {
        long number = KeyBytes.fullWord(split.toByteArray(), 1);
        return state.workers().stream()
                .filter(worker -> worker.state() == WorkerState.ACTIVE)
                .map(Worker::ref)
                .max(Comparator.comparingLong(worker ->
                        KeyBytes.hash(number, worker.worker().toString().hashCode(), 0)));
    }
}
