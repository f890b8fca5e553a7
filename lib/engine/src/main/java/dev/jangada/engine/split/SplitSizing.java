package dev.jangada.engine.split;

import dev.jangada.api.staged.StagePlan;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Shuffle;
import java.util.Optional;

/**
 * Chooses the size of splits and the number of reduce tasks.
 *
 * <p>A shuffle has one segment for each pair of a map task and a reduce task. With tasks of a fixed size, the number of
 * segments would grow with the square of the input. Beyond a few GiB, the number of tasks therefore grows only with the
 * square root of the input, which keeps the size of a segment constant.
 */
public final class SplitSizing {
    /** The usual input size of a task. It is cheap to repeat after a failure. */
    static final long TASK_BYTES = 128L << 20;

    /** The pairs of a larger split do not fit into the sort buffer of one slot. */
    static final long SORTED_TASK_BYTES = 64L << 20;

    /** The largest usual input of a task that aggregates. It takes a few seconds. */
    static final long AGGREGATED_TASK_BYTES = 512L << 20;

    /** With fewer tasks for each slot, the last ones would leave the other slots idle for long. */
    private static final int AGGREGATED_WAVES = 4;

    /** The new files of a cached input are often neighbors. Smaller tasks spread them over more slots. */
    private static final int CACHED_WAVES = 4;

    /** Fetching a smaller segment costs more for the request than for the bytes. */
    static final long SEGMENT_BYTES = 256L << 10;

    /** The most tasks that are chosen for a stage. A step can read three results with this many parts. */
    static final int MAX_TASKS = 1 << 15;

    /** Below this size, the overhead of a task becomes noticeable. */
    static final long PREFERRED_MIN_BYTES = 32L << 20;
    /** Below this size, the overhead of a task dominates. */
    static final long MIN_BYTES = 1L << 20;

    /** Replaces {@link #MIN_BYTES} in a job with expensive functions. It is room for a few short records. */
    private static final long MIN_EXPENSIVE_BYTES = 512;

    private SplitSizing() {}

    /**
     * Returns the requested split size if there is one. Otherwise a large input gets a multiple of the slot count.
     * A medium input gets two splits for each slot if these have at least 32 MiB.
     * A small input gets at most one split for each slot, and at most one for each started MiB unless the
     * functions are expensive.
     */
    static long choose(PhysicalStep plan, SplitRequest request, long bytes) {
        Optional<StagePlan.Scan> scan =
                plan.staged().flatMap(step -> step.stage().scan());
        if (scan.isPresent()) {
            return scan.get().splitBytes();
        } else if (request.splitBytes() > 0) {
            return request.splitBytes();
        }
        long slots = Math.max(1, request.slots());
        long splits = Math.min(divideUp(bytes, usualBytes(plan, bytes / slots)), maxTasks(bytes, slots));
        if (splits < 2 * slots) {
            long minBytes = plan.graph().traits().expensiveFunctions() ? MIN_EXPENSIVE_BYTES : MIN_BYTES;
            splits =
                    bytes / (2 * slots) >= PREFERRED_MIN_BYTES ? 2 * slots : Math.min(slots, divideUp(bytes, minBytes));
        } else {
            splits = divideUp(splits, slots) * slots;
        }
        splits *= plan.hasUnits() ? CACHED_WAVES : 1;
        return Math.max(1, divideUp(bytes, Math.max(1, Math.min(splits, MAX_TASKS))));
    }

    /** Returns the default number of reduce tasks for a shuffle of about {@code bytes}, at least 1. */
    public static int reduces(long bytes, int slots) {
        return (int) Math.max(1, Math.min(divideUp(bytes, TASK_BYTES), maxTasks(bytes, Math.max(1, slots))));
    }

    /**
     * Returns the number of tasks per stage that gives segments of the preferred size, rounded up to fill all slots.
     */
    private static long maxTasks(long bytes, long slots) {
        long tasks = (long) Math.ceil(Math.sqrt((double) bytes / SEGMENT_BYTES));
        return Math.min(MAX_TASKS, divideUp(tasks, slots) * slots);
    }

    /**
     * Built-in aggregates and map-only steps do not buffer their records, so they use larger splits and fewer tasks. An
     * aggregate shuffles each key once for each task, so its splits grow further as long as each slot still gets
     * several.
     */
    private static long usualBytes(PhysicalStep plan, long bytesPerSlot) {
        Optional<Shuffle> shuffle = plan.isMapOnly() && plan.sink() instanceof StepSink.ShuffleOutput sorted
                ? Optional.of(sorted.shuffle())
                : plan.shuffle();
        if (shuffle.isEmpty()) {
            return TASK_BYTES;
        }
        return (Object) shuffle.get().spec().valueType() instanceof Aggregation aggregation && aggregation.isExact()
                ? Math.max(TASK_BYTES, Math.min(AGGREGATED_TASK_BYTES, bytesPerSlot / AGGREGATED_WAVES))
                : SORTED_TASK_BYTES;
    }

    private static long divideUp(long a, long b) {
        return (a + b - 1) / b;
    }
}
