package dev.jangada.planner.shuffle;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.type.Type;
import java.util.Optional;

/**
 * The pairs between map and reduce.
 *
 * @param keyType how keys are encoded
 * @param valueType how values are encoded; with an aggregate they travel as {@link Type#LONG}
 * @param partitioning how keys are spread
 * @param combiner the user's combiner, absent with an aggregate
 */
public record ShuffleSpec(
        Type<Object> keyType,
        Type<Object> valueType,
        Partitioning partitioning,
        Optional<CombineFunction<Object, Object>> combiner) {

    /** A combiner that a method such as {@code reduce(merge)} adds by itself, and that the program does not know of. */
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
        return partitioning instanceof Partitioning.SinglePartition
                ? "a function failed for"
                : "the reduce function failed for";
    }

    /** Names the group of a key, given as messages quote it. A key that the program did not choose is not shown. */
    public String describeGroup(String key) {
        return partitioning instanceof Partitioning.SinglePartition
                ? "the records of top(...) or fold(...)"
                : "key " + key;
    }

    /** What of an encoded key makes its group; absent when that is all of it. */
    public Optional<OrderedKeyType> secondarySort() {
        return (Object) keyType instanceof OrderedKeyType ordered ? Optional.of(ordered) : Optional.empty();
    }
}
