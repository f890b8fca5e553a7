package dev.jangada.planner.graph;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.CallSite;
import java.util.List;

/**
 * A data set in the logical plan. Nodes are compared by identity, so use them as keys only in an
 * {@code IdentityHashMap}.
 */
public sealed interface Node {

    /** Returns a stable id of this node and its parameters, for the graph fingerprint. */
    String id();

    /**
     * Returns whether each consumer reads this node's records from the source again, instead of a materialized copy.
     */
    default boolean isReadByEachConsumer() {
        return this instanceof Read read && !read.source().isParsed();
    }

    /** Returns the nodes that this node is computed from. */
    List<Node> inputs();

    /** A source of records. */
    record Read(SourceKind source, List<String> inputNames) implements Node {
        @Override
        public List<Node> inputs() {
            return List.of();
        }

        @Override
        public String id() {
            return "read " + source.id() + " " + String.join(",", inputNames);
        }
    }

    /** The result of applying a transform to each record or pair of the input. */
    record Transformed(Node input, Transform transform) implements Node {
        @Override
        public List<Node> inputs() {
            return List.of(input);
        }

        @Override
        public String id() {
            return transform.id();
        }
    }

    /** All records of two data sets, in no defined order. */
    record Union(Node first, Node second) implements Node {
        @Override
        public List<Node> inputs() {
            return List.of(first, second);
        }

        @Override
        public String id() {
            return "union";
        }
    }

    /** The result of grouping pairs by key and reducing each group. A join has two sides; other groupings have one. */
    record Grouping(List<GroupingInput> sides, ShuffleSpec spec, Reduction reduction) implements Node {
        @Override
        public List<Node> inputs() {
            return sides.stream().map(GroupingInput::pairs).toList();
        }

        @Override
        public String id() {
            return String.join(
                    " ",
                    "group",
                    spec.keyType().name(),
                    spec.valueType().name(),
                    spec.partitioning().id(),
                    reduction.id());
        }
    }

    /** One side of a grouping, with the function that converts its pairs into the pairs that are shuffled. */
    record GroupingInput(Node pairs, PairFlatMapFunction<Object, Object, Object> function) {}

    /** The records of an operator that plans its own steps. Its inputs are materialized. */
    record Staged(StagedOperator operator, List<Node> inputs) implements Node {
        @Override
        public String id() {
            return "staged " + operator.id();
        }
    }

    /** The input of a loop body: {@code start} in the first iteration, and the previous result in later ones. */
    record IterationInput(Node start) implements Node {
        @Override
        public List<Node> inputs() {
            return List.of(start);
        }

        @Override
        public String id() {
            return "iteration-input";
        }
    }

    /**
     * The result of the last iteration of a loop.
     *
     * @param input the input of the loop body
     * @param result the result of the loop body
     * @param maxIterations the maximum number of iterations
     * @param conditions tested after each iteration; the loop ends if any of them holds
     * @param mustConverge whether the job fails if the loop reaches its limit first
     */
    record Loop(
            IterationInput input, Node result, int maxIterations, List<StopCondition> conditions, boolean mustConverge)
            implements Node {
        @Override
        public List<Node> inputs() {
            return List.of(result);
        }

        @Override
        public String id() {
            return "loop " + maxIterations + " " + conditions.size();
        }
    }

    /** A condition that ends a loop, the value that it tests, and what {@link CallSite#withCode} says about both. */
    record StopCondition(BroadcastValue<Object> value, FilterFunction<Object> condition, String code) {}
}
