package dev.jangada.core.policy;

import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
    public static final DiskSpace UNKNOWN = new DiskSpace(Map.of(), Map.of());

    /**
     * Smaller tasks are not counted. They rarely spill, and the limit for full disks in {@link Availability} covers
     * them.
     */
    static final long MIN_COUNTED_BYTES = 64L << 20;

    /** Workers report the sizes. This bound keeps the sums from overflowing. */
    private static final long MAX_COUNTED_BYTES = 1L << 42;

    private static final int COPIES_DURING_MERGE = 2;

    private final Map<WorkerId, Long> freeBytes;
    private final Map<StepId, Outputs> outputs;

    /** The mean output sizes of a step, and the number of map outputs on each worker. */
    private record Outputs(long mapBytes, long reduceBytes, Map<WorkerRef, Long> mapsByHolder) {}

    /**
     * A worker that has too little space for a task even when it runs nothing else.
     *
     * @param neededBytes the estimated space that the task needs there
     */
    public record Shortage(WorkerId worker, long neededBytes, long freeBytes) {}

    private DiskSpace(Map<WorkerId, Long> freeBytes, Map<StepId, Outputs> outputs) {
        this.freeBytes = freeBytes;
        this.outputs = outputs;
    }

    /**
     * Estimates the task sizes of the live jobs, in time proportional to the number of their tasks.
     *
     * @param freeBytes the free space of each worker that has reported it
     */
    public static DiskSpace of(ClusterState state, Map<WorkerId, Long> freeBytes) {
        if (freeBytes.isEmpty()) {
            return UNKNOWN;
        }
        Map<StepId, Outputs> outputs = new LinkedHashMap<>();
        for (Job job : state.liveJobs()) {
            Step step = job.currentStep();
            outputs.put(
                    step.id(),
                    new Outputs(
                            meanOutput(step, TaskKind.MAP),
                            meanOutput(step, TaskKind.REDUCE),
                            committed(step, TaskKind.MAP)
                                    .collect(Collectors.groupingBy(
                                            Attempt::worker, TreeMap::new, Collectors.counting()))));
        }
        return new DiskSpace(new TreeMap<>(freeBytes), outputs);
    }

    private static long meanOutput(Step step, TaskKind kind) {
        return (long) committed(step, kind)
                .mapToLong(attempt -> Math.min(MAX_COUNTED_BYTES, attempt.outputBytes()))
                .average()
                .orElse(0);
    }

    private static Stream<Attempt> committed(Step step, TaskKind kind) {
        return step.stage(kind).stream()
                .flatMap(stage -> IntStream.range(0, stage.size()).mapToObj(stage::task))
                .flatMap(task -> task.flatMap(Task::committed).stream());
    }

    private long neededBytes(Step step, TaskKind kind, Worker worker) {
        Outputs mean = outputs.get(step.id());
        if (mean == null) {
            return 0;
        }
        long bytes = switch (kind) {
            case MAP -> mean.mapBytes();
            case REDUCE -> {
                long remoteMaps =
                        tasks(step, TaskKind.MAP) - mean.mapsByHolder().getOrDefault(worker.ref(), 0L);
                yield Math.max(mean.reduceBytes(), mean.mapBytes() * remoteMaps / Math.max(1, tasks(step, kind)));
            }
            case PLAN, PUBLISH, ABORT, CHECK -> 0;
        };
        return bytes < MIN_COUNTED_BYTES ? 0 : Math.min(bytes, MAX_COUNTED_BYTES);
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
