package dev.jangada.engine.collect;

import dev.jangada.api.type.Type;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;

/** Chooses the {@link PairCollector} for a shuffle. */
public final class PairCollectors {
    /** The buffers of an aggregation come on top of its hash table. Larger ones would only save a few copies. */
    private static final long MAX_AGGREGATED_BYTES = 48L << 20;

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
        if (!shuffle.hasSortedRuns()) {
            boolean isAggregate = shuffle.reduction() instanceof Reduction.Aggregate;
            int pieces = shuffle.spec().partitioning() instanceof Partitioning.ByHash
                    ? PartitionBuffers.piecesPerPartition(partitions)
                    : 1;
            PartitionBuffers buffers = new PartitionBuffers(
                    pieces == 1 ? partitioner : KeyPartitioner.byHash(partitions * pieces),
                    pieces,
                    isAggregate
                            ? Math.min(MAX_AGGREGATED_BYTES, Math.max(budget / 4, budget - AggregationTable.MAX_BYTES))
                            : budget,
                    environment.workDirectory(),
                    tally);
            return isAggregate
                    ? new AggregatingCollector(
                            shuffle.spec(),
                            buffers,
                            tally,
                            environment.skipMode().isOn())
                    : buffers;
        }
        Combiner combiner = Combiners.of(shuffle, tally, environment.cancellation());
        // A user's combiner may round or reorder. If it ran on spills, the output would depend on the budget.
        boolean isExact = shuffle.spec().combiner().orElse(null) instanceof ShuffleSpec.ImpliedCombiner;
        Spills spills = new Spills(
                environment.workDirectory(),
                partitions,
                isExact ? combiner : Combiners.none(environment.cancellation()),
                tally);
        return new SortingCollector(partitioner, budget, combiner, spills);
    }
}
