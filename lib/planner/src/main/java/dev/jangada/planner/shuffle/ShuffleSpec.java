package dev.jangada.planner.shuffle;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.type.Type;
import java.util.Optional;

/**
 * Specifies how the pairs of a shuffle are encoded, partitioned and combined.
 *
 * @param keyType the encoding of keys
 * @param valueType the encoding of values
 * @param partitioning the rule that assigns keys to partitions
 * @param combiner the map-side combiner, if there is one
 */
public record ShuffleSpec(
        Type<Object> keyType,
        Type<Object> valueType,
        Partitioning partitioning,
        Optional<CombineFunction<Object, Object>> combiner) {

    /**
     * Marks a combiner that an operator such as {@code reduce(merge)} adds itself. Messages do not call it a combiner.
     * It has nothing to combine for a key with one value, so the engine may copy that value without decoding it.
     */
    public record ImpliedCombiner(CombineFunction<Object, Object> function) implements CombineFunction<Object, Object> {
        @Override
        public void combine(Object key, Values<Object> values, Collector<Object> out) throws Exception {
            function.combine(key, values, out);
        }
    }

    /** Returns the start of the message for a failure in the combiner; {@link #describeGroup} follows it. */
    public String combineFailurePrefix() {
        return combiner.filter(ImpliedCombiner.class::isInstance).isPresent()
                ? reduceFailurePrefix()
                : "the combine function failed for";
    }

    /** Returns the start of the message for a failure in or after the reduction; {@link #describeGroup} follows it. */
    public String reduceFailurePrefix() {
        return partitioning instanceof Partitioning.SinglePartition || partitioning instanceof Partitioning.RoundRobin
                ? "a function failed for"
                : "the reduce function failed for";
    }

    /** Describes a group in a message, given its quoted key. A key that the framework has added is not shown. */
    public String describeGroup(String key) {
        if (partitioning instanceof Partitioning.RoundRobin) {
            return "a record after repartition(...)";
        }
        return partitioning instanceof Partitioning.SinglePartition
                ? "the records of aggregate(...), limit(...), zipWithIndex() or broadcastReduce(...)"
                : "key " + key;
    }

    /**
     * Returns the key type if the shuffle has a secondary sort, in which case only a prefix of the key defines the
     * group.
     */
    public Optional<OrderedKeyType> secondarySort() {
        return (Object) keyType instanceof OrderedKeyType ordered ? Optional.of(ordered) : Optional.empty();
    }
}
