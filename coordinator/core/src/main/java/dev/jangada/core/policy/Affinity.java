package dev.jangada.core.policy;

import dev.jangada.common.KeyBytes;
import dev.jangada.core.Blob;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.plan.StoredSplit;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the preferred worker of a map task. A task that reads a part of an earlier result prefers the worker that has
 * that part. A task that reads a named data set prefers the worker that caches its partition.
 *
 * <p>For named data sets, it uses rendezvous hashing (Thaler and Ravishankar, 1998) of the split's cache key and the
 * worker id. Workers need not report their cache contents, and adding or removing a worker moves only that worker's
 * share. An instance remembers the owners of recent keys. It is not thread-safe.
 */
final class Affinity {
    /** The maximum number of ready tasks to examine per job. */
    private static final int WINDOW = 128;

    /** Room for the windows of a hundred jobs, in about 1 MB. */
    private static final int MAX_OWNERS = 100 * WINDOW;

    private final Map<Long, Optional<WorkerRef>> owners = new LinkedHashMap<>();
    private List<WorkerRef> active = List.of();
    private long workerChanges = -1;

    /** Returns the preferred workers of the step's first ready map tasks, in task order. */
    Map<TaskId, WorkerRef> preferredWorkers(ClusterState state, Step step) {
        Map<TaskId, WorkerRef> preferred = new LinkedHashMap<>();
        Optional<Stage> maps = step.stage(TaskKind.MAP);
        int index = maps.map(stage -> stage.nextReady(0)).orElse(-1);
        for (int examined = 0;
                index >= 0 && examined < WINDOW && hasAffinity(step, index);
                examined++, index = maps.get().nextReady(index + 1)) {
            TaskId task = maps.get().id(index);
            StoredSplit.Affinity affinity =
                    StoredSplit.affinity(step.splits().get(index)).orElseThrow();
            (affinity instanceof StoredSplit.Cached cached
                            ? owner(state, cached.key())
                            : holder(step, (StoredSplit.ResultPart) affinity))
                    .ifPresent(worker -> preferred.put(task, worker));
        }
        return preferred;
    }

    private static boolean hasAffinity(Step step, int index) {
        List<Blob> splits = step.splits();
        return index < splits.size() && StoredSplit.affinity(splits.get(index)).isPresent();
    }

    /** The affinity comes from a planner that runs user code, so it may name a part that does not exist. */
    private static Optional<WorkerRef> holder(Step step, StoredSplit.ResultPart result) {
        int number = result.step();
        int part = result.index();
        return step.job().results(step).stream()
                .filter(read -> read.id().number() == number)
                .findFirst()
                .flatMap(read -> read.stage(StepResult.producerKind(read)))
                .filter(stage -> part >= 0 && part < stage.size())
                .flatMap(stage -> stage.task(part))
                .flatMap(Task::committed)
                .map(Attempt::worker);
    }

    private Optional<WorkerRef> owner(ClusterState state, long key) {
        if (workerChanges != state.workerChanges() || owners.size() > MAX_OWNERS) {
            workerChanges = state.workerChanges();
            owners.clear();
            active = state.workers().stream()
                    .filter(worker -> worker.state() == WorkerState.ACTIVE)
                    .map(Worker::ref)
                    .toList();
        }
        return owners.computeIfAbsent(key, this::highestHash);
    }

    private Optional<WorkerRef> highestHash(long key) {
        WorkerRef owner = null;
        long highest = 0;
        for (WorkerRef worker : active) {
            long hash = KeyBytes.hash(key, worker.worker().value().hashCode(), 0);
            if (owner == null || hash > highest) {
                owner = worker;
                highest = hash;
            }
        }
        return Optional.ofNullable(owner);
    }
}
