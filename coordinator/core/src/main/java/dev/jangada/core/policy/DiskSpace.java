package dev.jangada.core.policy;

import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.StageTotals;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Worker;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a worker has the disk space for another task. Immutable.
 *
 * <p>A task is expected to write as much as the committed tasks of its stage did on average. A reduce task needs at
 * least the space for the map outputs that it fetches from other workers. Nothing is assumed before a task has
 * committed, because the size of an input says little about the size of the map output.
 *
 * <p>A worker must have that space free, in addition to twice the estimate for each attempt that it already has. A
 * merge briefly keeps both its input and its output. A worker with little space therefore runs fewer tasks at once
 * before it runs none.
 */
public final class DiskSpace {
    /** No worker has reported its free space, so every task fits. */
    public static final DiskSpace UNKNOWN = new DiskSpace(Map.of());

    /**
     * Smaller tasks are not counted. They rarely spill, and the limit for full disks in {@link Availability} covers
     * them.
     */
    static final long MIN_COUNTED_BYTES = 64L << 20;

    private static final int COPIES_DURING_MERGE = 2;

    private final Map<WorkerId, Long> freeBytes;

    /**
     * A worker that has too little space for a task even when it runs nothing else.
     *
     * @param neededBytes the estimated space that the task needs there
     */
    public record Shortage(WorkerId worker, long neededBytes, long freeBytes) {}

    private DiskSpace(Map<WorkerId, Long> freeBytes) {
        this.freeBytes = freeBytes;
    }

    /** Creates the policy from the free space of each worker that has reported it. */
    public static DiskSpace of(Map<WorkerId, Long> freeBytes) {
        return freeBytes.isEmpty() ? UNKNOWN : new DiskSpace(new LinkedHashMap<>(freeBytes));
    }

    private static long meanOutput(Step step, TaskKind kind) {
        return step.stage(kind)
                .map(stage -> stage.totals().outputBytes() / Math.max(1, stage.count(TaskState.COMMITTED)))
                .orElse(0L);
    }

    private static long neededBytes(Step step, TaskKind kind, Worker worker) {
        long bytes = switch (kind) {
            case MAP -> meanOutput(step, kind);
            case REDUCE -> {
                long remoteMaps = step.stage(TaskKind.MAP)
                        .map(maps -> maps.size() - maps.totals().committedOn(worker.ref()))
                        .orElse(0);
                long fetched = meanOutput(step, TaskKind.MAP) * remoteMaps / Math.max(1, tasks(step, kind));
                yield Math.max(meanOutput(step, kind), fetched);
            }
            case PLAN, PUBLISH, ABORT, CHECK -> 0;
        };
        return bytes < MIN_COUNTED_BYTES ? 0 : Math.min(bytes, StageTotals.MAX_COUNTED_BYTES);
    }

    private static int tasks(Step step, TaskKind kind) {
        return step.stage(kind).map(Stage::size).orElse(0);
    }

    /**
     * Returns whether a worker has the space for a task in addition to its attempts.
     *
     * @param freeSlots the worker's free capacity, which also reflects assignments that are not committed yet
     */
    boolean fits(ClusterState state, TaskId task, WorkerId id, int freeSlots) {
        Long free = freeBytes.get(id);
        if (free == null) {
            return true;
        }
        Worker worker = state.worker(id).orElseThrow();
        long needed = neededBytes(state, task, worker);
        if (needed == 0) {
            return true;
        }
        long reserved = needed
                * Math.max(
                        0, worker.profile().slots() - freeSlots - worker.live().size());
        for (Attempt attempt : worker.live()) {
            reserved += neededBytes(state, attempt.id().task(), worker);
        }
        return needed + COPIES_DURING_MERGE * reserved <= free;
    }

    private long neededBytes(ClusterState state, TaskId task, Worker worker) {
        return state.step(task.step())
                .map(step -> neededBytes(step, task.kind(), worker))
                .orElse(0L);
    }

    /** Returns whether a ready task of a step does not fit next to the attempts that a worker has now. */
    public boolean holdsBack(ClusterState state, Step step, Worker worker) {
        return readyStages(step)
                .anyMatch(stage ->
                        !fits(state, stage.id(0), worker.id(), worker.profile().slots()));
    }

    /** Returns the shortage if a worker is too full for a ready task of a step, even when it runs nothing else. */
    public Optional<Shortage> shortage(Step step, Worker worker) {
        long free = freeBytes.getOrDefault(worker.id(), Long.MAX_VALUE);
        return readyStages(step)
                .map(stage -> new Shortage(worker.id(), neededBytes(step, stage.kind(), worker), free))
                .filter(shortage -> shortage.neededBytes() > free)
                .findFirst();
    }

    private static Stream<Stage> readyStages(Step step) {
        return step.stages().stream().filter(stage -> stage.count(TaskState.READY) > 0);
    }
}
