package dev.jangada.engine.collect;

import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The size of the pairs that a task wrote for a shuffle. It determines the reduce tasks, and thereby the parts of the
 * output, so every attempt of a task must measure the same. The length of the run file does not qualify, because the
 * output of a combiner can depend on the number of spills.
 *
 * @param bytes the encoded size of the pairs, estimated if a combiner ran
 * @param hotPartitions the bytes of unusually large partitions on the probe side of a join, by partition
 */
public record ShuffleMeasure(long bytes, Map<Integer, Long> hotPartitions) {

    /** The measure of a task that writes for no shuffle. */
    public static final ShuffleMeasure NONE = new ShuffleMeasure(0, Map.of());

    /** Equals the masters' limit. */
    private static final int MAX_HOT_PARTITIONS = 16;

    /** A smaller partition can exceed twice the mean by chance. */
    private static final long MIN_HOT_BYTES = 16 << 10;

    /**
     * A merge function may build large values, such as lists, so it is assumed to shrink data by at most this factor.
     */
    private static final int MAX_MERGE_FACTOR = 64;

    /** Measures the pairs that {@code function} emitted, after the collector has written them to {@code run}. */
    public static ShuffleMeasure of(
            Shuffle shuffle,
            PairFlatMapFunction<Object, Object, Object> function,
            PairEmitter emitted,
            PairCollector collector,
            RunFile run) {
        if (shuffle.hasSortedRuns()) {
            return new ShuffleMeasure(bytes(shuffle, emitted, run), Map.of());
        }
        long[] partitions = collector.partitionBytes();
        long bytes = LongStream.of(partitions).sum();
        return new ShuffleMeasure(bytes, Join.isProbeSide(function) ? hotPartitions(partitions, bytes) : Map.of());
    }

    /** Built-in combiners leave the same number of records however often they run. A user's combiner need not. */
    private static long bytes(Shuffle shuffle, PairEmitter emitted, RunFile run) {
        long combined = run.records() * (emitted.bytes() / Math.max(1, emitted.records()));
        boolean isBuiltIn = shuffle.spec()
                .combiner()
                .filter(ShuffleSpec.ImpliedCombiner.class::isInstance)
                .isPresent();
        return isBuiltIn ? Math.max(combined, emitted.bytes() / MAX_MERGE_FACTOR) : emitted.bytes();
    }

    private static Map<Integer, Long> hotPartitions(long[] bytes, long total) {
        long threshold = Math.max(MIN_HOT_BYTES, 2 * total / bytes.length);
        Map<Integer, Long> hot = new TreeMap<>();
        IntStream.range(0, bytes.length)
                .filter(partition -> bytes[partition] > threshold)
                .boxed()
                .sorted(Comparator.comparingLong(partition -> -bytes[partition]))
                .limit(MAX_HOT_PARTITIONS)
                .forEach(partition -> hot.put(partition, bytes[partition]));
        return hot;
    }
}
