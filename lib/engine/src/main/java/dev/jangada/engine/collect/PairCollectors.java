package dev.jangada.engine.collect;

import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.planner.shuffle.Aggregator;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.SumType;

/**
 * Chooses the {@link PairCollector} for a shuffle: a hash table for aggregates and sums, and a sort buffer otherwise.
 */
public final class PairCollectors {
    private PairCollectors() {}

    /** Returns the encoding in which the shuffle's collector expects pairs. */
    public static PairEmitter.PairEncoding encoding(Shuffle shuffle) {
        PairEmitter.ValueMode mode = PairEmitter.ValueMode.ENCODED;
        if (shuffle.reduction() instanceof Reduction.Aggregate aggregate) {
            mode = aggregate.aggregator() == Aggregator.COUNT
                    ? PairEmitter.ValueMode.COUNT
                    : PairEmitter.ValueMode.NUMBER;
        }
        return new PairEmitter.PairEncoding(
                shuffle.spec().keyType(), shuffle.spec().valueType(), mode);
    }

    /** Creates a collector within the memory budget of the environment. */
    public static PairCollector of(
            Shuffle shuffle, int partitions, KeyRanges ranges, TaskEnvironment environment, CounterTally tally) {
        long budget = Math.max(environment.memoryBytes(), TaskEnvironment.MIN_MEMORY);
        KeyPartitioner partitioner = KeyPartitioner.of(shuffle.spec(), partitions, ranges);
        Combiner combiner = Combiners.of(shuffle, tally, environment.cancellation());
        Spills spills = new Spills(environment.workDirectory(), partitions, combiner, tally);
        if (shuffle.reduction() instanceof Reduction.Aggregate aggregate) {
            return new AggregatingCollector(aggregate.aggregator(), partitioner, budget, spills, tally);
        }
        if ((Object) shuffle.spec().valueType() instanceof SumType sums) {
            PairCollector others = new SortingCollector(partitioner, budget / 4, combiner, spills);
            return new AggregatingCollector(
                    sums.compactSums(), partitioner, budget - budget / 4, others, spills, tally);
        }
        return new SortingCollector(partitioner, budget, combiner, spills);
    }
}
