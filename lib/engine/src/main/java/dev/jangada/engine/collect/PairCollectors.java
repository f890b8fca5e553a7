package dev.jangada.engine.collect;

import dev.jangada.api.type.Type;
import dev.jangada.engine.run.KeyComparator;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;

/**
 * Chooses the {@link PairCollector} for a shuffle: a hash table for aggregates, and a sort buffer otherwise.
 */
public final class PairCollectors {
    private PairCollectors() {}

    /** Returns the encoding in which the shuffle's collector expects pairs. */
    public static PairEmitter.PairEncoding encoding(Shuffle shuffle) {
        Type<Object> keys = shuffle.spec().keyType();
        if (!(shuffle.reduction() instanceof Reduction.Aggregate aggregate)) {
            return new PairEmitter.PairEncoding(keys, shuffle.spec().valueType());
        }
        Aggregation aggregation = (Aggregation) shuffle.spec().valueType();
        PairEmitter.ValueMode numbers =
                aggregation.ignoresValues() ? PairEmitter.ValueMode.COUNT : PairEmitter.ValueMode.NUMBER;
        return new PairEmitter.PairEncoding(
                keys,
                aggregate.values(),
                aggregation.takesLongs() ? numbers : PairEmitter.ValueMode.OBJECT,
                aggregation.size() * Long.BYTES);
    }

    /** Creates a collector within the memory budget of the environment. */
    public static PairCollector of(
            Shuffle shuffle, int partitions, KeyRanges ranges, TaskEnvironment environment, CounterTally tally) {
        long budget = Math.max(environment.memoryBytes(), TaskEnvironment.MIN_MEMORY);
        KeyPartitioner partitioner = KeyPartitioner.of(shuffle.spec(), partitions, ranges);
        if (shuffle.reduction() instanceof Reduction.Aggregate) {
            return new AggregatingCollector(
                    shuffle, partitioner, budget, environment.workDirectory(), environment.cancellation(), tally);
        }
        Combiner combiner = Combiners.of(shuffle, tally, environment.cancellation());
        // A user's combiner may round or reorder. If it ran on spills, the output would depend on the budget.
        boolean isExact = shuffle.spec().combiner().orElse(null) instanceof ShuffleSpec.ImpliedCombiner;
        Spills spills = new Spills(
                environment.workDirectory(),
                partitions,
                isExact ? combiner : Combiners.none(environment.cancellation()),
                tally,
                shuffle.hashing().isPresent() ? KeyComparator.NONE : KeyComparator.BYTES);
        return new SortingCollector(partitioner, budget, combiner, spills);
    }
}
