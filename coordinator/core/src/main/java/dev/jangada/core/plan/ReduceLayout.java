package dev.jangada.core.plan;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The division of a step's partitions among its reduce tasks. The partitions form ranges of equal length. Each range
 * has one task, unless it is split.
 *
 * <p>If the number of ranges did not divide the number of partitions, the result would not be a hash partitioning with
 * fewer partitions. A merge join or a named data set would then look for a key in the wrong part.
 *
 * <p>If a range could be split for any join, a task with a share of the probe side could not know whether another task
 * has matched a build value. A full join would emit such a value as unmatched.
 *
 * @param partitions the number of partitions
 * @param ranges the number of ranges, which divides {@code partitions}
 * @param splits the number of tasks of each range that has more than one, by range
 */
public record ReduceLayout(int partitions, int ranges, SortedMap<Integer, Integer> splits) {

    /** Below this input size, the overhead of a task outweighs the use of another slot. */
    public static final long SMALL_TASK_BYTES = 4L << 20;

    /** The same limit for a job with expensive functions. */
    private static final long TINY_TASK_BYTES = 512;

    /** Above this input size, more tasks are used although all slots are busy. */
    static final long LARGE_TASK_BYTES = 128L << 20;

    /** A range is split if its hot partitions are larger than this number of average tasks. */
    private static final int SKEW_FACTOR = 2;

    public ReduceLayout {
        splits = Collections.unmodifiableSortedMap(new TreeMap<>(splits));
    }

    /**
     * The input of one reduce task.
     *
     * @param firstPartition the start of its range
     * @param partitions the length of its range
     * @param piece its position among the tasks of the range
     * @param pieces the number of tasks of the range
     */
    public record Slice(int firstPartition, int partitions, int piece, int pieces) {}

    /** Chooses the layout for a shuffle. Splitting adds at most {@link ReduceSizing#parallelism} tasks. */
    public static ReduceLayout of(int partitions, ReduceSizing sizing, ShuffleSize input) {
        long parallel = Math.min(sizing.parallelism(), divideUp(input.bytes(), SMALL_TASK_BYTES));
        long least = Math.min(sizing.minTasks(), divideUp(input.bytes(), TINY_TASK_BYTES));
        long wanted = Math.max(Math.max(least, parallel), divideUp(input.bytes(), LARGE_TASK_BYTES));
        int ranges = (int) Math.max(1, Math.min(partitions, wanted));
        while (partitions % ranges != 0) {
            ranges++;
        }
        int length = partitions / ranges;
        TreeMap<Integer, Long> hot = new TreeMap<>();
        input.hotPartitions()
                .headMap(partitions)
                .forEach((partition, bytes) -> hot.merge(partition / length, bytes, Long::sum));
        long hotBytes = hot.values().stream().mapToLong(Long::longValue).sum();
        long taskBytes = Math.max(SMALL_TASK_BYTES, input.bytes() / ranges);
        long pieceBytes = Math.max(taskBytes, divideUp(hotBytes, sizing.parallelism()));
        TreeMap<Integer, Integer> splits = new TreeMap<>();
        hot.forEach((range, bytes) -> {
            int pieces = (int) Math.min(sizing.probeOutputs(), divideUp(bytes, pieceBytes));
            if (bytes > SKEW_FACTOR * taskBytes && pieces > 1) {
                splits.put(range, pieces);
            }
        });
        return new ReduceLayout(partitions, ranges, splits);
    }

    private static long divideUp(long a, long b) {
        return (a + b - 1) / b;
    }

    /** Returns the number of reduce tasks. */
    public int tasks() {
        return ranges - splits.size() + splitTasks();
    }

    /** Returns the number of tasks that share their range with others. */
    public int splitTasks() {
        return splits.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the input of a task. Tasks are ordered by range, and then by piece. */
    public Slice slice(int task) {
        int length = partitions / ranges;
        int range = task;
        for (Map.Entry<Integer, Integer> split : splits.entrySet()) {
            int piece = range - split.getKey();
            if (piece < 0) {
                break;
            } else if (piece < split.getValue()) {
                return new Slice(split.getKey() * length, length, piece, split.getValue());
            }
            range -= split.getValue() - 1;
        }
        return new Slice(range * length, length, 0, 1);
    }
}
