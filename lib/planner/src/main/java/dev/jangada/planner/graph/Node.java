package dev.jangada.planner.graph;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Transform;
import java.util.List;

/**
 * Says what a data set is made of. A definition describes a graph of these, and the steps of a job are cut from it. Nodes are told
 * apart by identity.
 */
public sealed interface Node {

    /** Returns whether each consumer reads this node's records from the source again, instead of a materialized copy. */
    default boolean isReadByEachConsumer() {
        return this instanceof Read read && !read.source().isParsed();
    }

    /** The data sets that it is made of. */
    List<Node> inputs();

    /** The records of inputs. */
    record Read(SourceKind source, List<String> inputNames) implements Node {
        @Override
        public List<Node> inputs() {
            return List.of();
        }
    }

    /** What a step makes of records or pairs. */
    record Transformed(Node input, Transform transform) implements Node {
        @Override
        public List<Node> inputs() {
            return List.of(input);
        }
    }

    /** The records of two data sets. */
    record Union(Node first, Node second) implements Node {
        @Override
        public List<Node> inputs() {
            return List.of(first, second);
        }
    }

    /** What a reduction makes of all pairs of a key, which come from one data set or from two. */
    record Grouping(List<GroupingInput> sides, ShuffleSpec spec, Reduction reduction) implements Node {
        @Override
        public List<Node> inputs() {
            return sides.stream().map(GroupingInput::pairs).toList();
        }
    }

    /** Pairs that are grouped, and what makes of them the pairs that travel. */
    record GroupingInput(Node pairs, PairFlatMapFunction<Object, Object, Object> function) {}

    /** What a round begins with: what the loop was given, or what the round before has made. */
    record IterationInput(Node start) implements Node {
        @Override
        public List<Node> inputs() {
            return List.of(start);
        }
    }

    /**
     * What the last round of a loop makes.
     *
     * @param input what each round begins with
     * @param result what a round makes of it
     * @param maxIterations how many rounds there are at most
     * @param conditions each ends the loop when it holds after a round
     */
    record Loop(IterationInput input, Node result, int maxIterations, List<StopCondition> conditions) implements Node {
        @Override
        public List<Node> inputs() {
            return List.of(result);
        }
    }

    /** A condition that ends a loop, and the value that it is about. */
    record StopCondition(BroadcastValue<Object> value, FilterFunction<Object> condition) {}
}
