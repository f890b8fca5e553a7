package dev.jangada.api.plan;

import dev.jangada.api.CombineFunction;
import dev.jangada.api.JobDefinitionException;
import dev.jangada.api.Type;
import java.util.List;
import java.util.Optional;

/**
 * Collects what a definition says about the next grouping of pairs.
 *
 * @param partitioning how keys are spread
 * @param isOrdered whether the values are {@link Tagged} with the order in which those of a key are sorted
 * @param combiner what makes fewer of them before they travel
 */
record Shuffling(Partitioning partitioning, boolean isOrdered, Optional<CombineFunction<Object, Object>> combiner) {

    /** Nothing was said. */
    static final Shuffling PLAIN = new Shuffling(new Partitioning.ByHash(), false, Optional.empty());

    Shuffling partitionedBy(Partitioning other) {
        if (!(partitioning instanceof Partitioning.ByHash)) {
            throw new JobDefinitionException("a job has one partitioning: call partitionBy or totalOrder, once");
        }
        return new Shuffling(other, isOrdered, combiner);
    }

    Shuffling ordered() {
        if (isOrdered) {
            throw new JobDefinitionException(
                    "values have one order: call sortedBy once; to sort by several things, make a record of them");
        }
        return new Shuffling(partitioning, true, combiner);
    }

    Shuffling combinedBy(CombineFunction<Object, Object> function) {
        if (combiner.isPresent()) {
            throw new JobDefinitionException("a job has one combiner: call combine once");
        }
        return new Shuffling(partitioning, isOrdered, Optional.of(function));
    }

    /** With the combiner of a method that has one of its own. */
    Shuffling combining(String method, CombineFunction<Object, Object> function) {
        requireNoCombiner(method);
        return combinedBy(new MapStage.ImpliedCombiner(function));
    }

    void requireNoCombiner(String method) {
        if (combiner.isPresent()) {
            throw new JobDefinitionException(method + "() combines by itself: leave combine(...) out");
        }
    }

    /** A combiner may run or not, so what it gives is no result. */
    void requireNothingHalfDone() {
        if (combiner.isPresent()) {
            throw new JobDefinitionException("combine(...) only prepares a reduce: call reduce(...) after it");
        }
    }

    void requireNoOrder(String method) {
        if (isOrdered) {
            throw new JobDefinitionException(method + "() does not depend on an order: leave sortedBy(...) out");
        }
    }

    void requirePlain() {
        if (!equals(PLAIN)) {
            throw new JobDefinitionException(
                    "a join groups by itself: leave out partitionBy, totalOrder, sortedBy and combine before it");
        }
    }

    /** Brings together the pairs of each key. */
    Node group(Node pairs, Type<Object> keys, Type<Object> values, Reduction reduction) {
        if (!isOrdered) {
            MapStage stage = new MapStage(keys, values, partitioning, combiner);
            return new Node.Grouping(List.of(new Node.Side(pairs, StepCutter.AS_THEY_ARE)), stage, reduction);
        }
        MapStage stage =
                new MapStage(new OrderedKeyType(keys, PlanBuilder.erase(Type.TEXT)), values, partitioning, combiner);
        Node.Side side = new Node.Side(pairs, (element, out) -> {
            Pair pair = (Pair) element;
            Tagged tagged = (Tagged) pair.value();
            out.emit(new Pair(pair.key(), tagged.tag()), tagged.value());
        });
        return new Node.Grouping(List.of(side), stage, reduction);
    }
}
