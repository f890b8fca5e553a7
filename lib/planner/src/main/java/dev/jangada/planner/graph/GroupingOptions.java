package dev.jangada.planner.graph;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.type.Type;
import dev.jangada.planner.shuffle.OrderedKeyType;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.TaggedValue;
import java.util.List;
import java.util.Optional;

/**
 * The options that {@code partitionBy}, {@code sortValuesBy} and similar methods set for the next
 * grouping. Immutable.
 *
 * @param partitioning how keys are assigned to partitions
 * @param isOrdered whether each value is a {@link TaggedValue} that carries its secondary sort key
 * @param combiner the map-side combiner, if there is one
 */
public record GroupingOptions(
        Partitioning partitioning, boolean isOrdered, Optional<CombineFunction<Object, Object>> combiner) {

    /** Hash partitioning, no secondary sort and no combiner. */
    public static final GroupingOptions DEFAULT =
            new GroupingOptions(new Partitioning.ByHash(), false, Optional.empty());

    public GroupingOptions partitionedBy(Partitioning other) {
        if (!(partitioning instanceof Partitioning.ByHash)) {
            throw new JobDefinitionException(
                    "a grouping can have only one partitioning: call partitionBy or partitionByRange once");
        }
        return new GroupingOptions(other, isOrdered, combiner);
    }

    public GroupingOptions ordered() {
        if (isOrdered) {
            throw new JobDefinitionException("values can have only one order: list all sort keys in one call, as in"
                    + " orderValuesBy(by -> by.asc(first).desc(second))");
        }
        return new GroupingOptions(partitioning, true, combiner);
    }

    public GroupingOptions combinedBy(CombineFunction<Object, Object> function) {
        if (combiner.isPresent()) {
            throw new JobDefinitionException("a grouping can have only one combiner: call combine once");
        }
        return new GroupingOptions(partitioning, isOrdered, Optional.of(function));
    }

    /** Adds the combiner that is built into an operator such as {@code sum}. */
    public GroupingOptions withImpliedCombiner(String method, CombineFunction<Object, Object> function) {
        requireNoCombiner(method);
        return combinedBy(new ShuffleSpec.ImpliedCombiner(function));
    }

    public void requireNoCombiner(String method) {
        if (combiner.isPresent()) {
            throw new JobDefinitionException(method + "() has a built-in combiner: remove combine(...)");
        }
    }

    /**
     * Rejects a combiner without a reduce. A combiner may run any number of times, so its output is not a defined
     * result.
     */
    public void requireNoPendingCombiner() {
        if (combiner.isPresent()) {
            throw new JobDefinitionException(
                    "combine(...) must be followed by a reduction: call reduceGroups(...) after it");
        }
    }

    public void requireNoOrder(String method) {
        if (isOrdered) {
            throw new JobDefinitionException(method
                    + "() does not depend on the order of values: remove sortValuesBy(...) or orderValuesBy(...)");
        }
    }

    public void requireDefault() {
        if (!equals(DEFAULT)) {
            throw new JobDefinitionException("a join does its own grouping: remove partitionBy,"
                    + " partitionByRange, sortValuesBy, orderValuesBy and combine before it");
        }
    }

    /** Creates a node that groups pairs by key with these options. */
    public Node group(Node pairs, Type<Object> keys, Type<Object> values, Reduction reduction) {
        if (!isOrdered) {
            ShuffleSpec spec = new ShuffleSpec(keys, values, partitioning, combiner);
            return new Node.Grouping(List.of(new Node.GroupingInput(pairs, Pair.EMIT)), spec, reduction);
        }
        ShuffleSpec spec =
                new ShuffleSpec(new OrderedKeyType(keys, Erasure.erase(Type.TEXT)), values, partitioning, combiner);
        Node.GroupingInput side = new Node.GroupingInput(pairs, (element, out) -> {
            Pair pair = (Pair) element;
            TaggedValue tagged = (TaggedValue) pair.value();
            out.emit(new Pair(pair.key(), tagged.tag()), tagged.value());
        });
        return new Node.Grouping(List.of(side), spec, reduction);
    }
}
