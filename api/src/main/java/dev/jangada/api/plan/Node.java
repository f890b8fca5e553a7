package dev.jangada.api.plan;

import dev.jangada.api.Condition;
import dev.jangada.api.MapFunction;
import java.util.List;

/**
 * Says what a data set is made of. A definition describes a graph of these, and the steps of a job are cut from it. Nodes are told
 * apart by identity.
 */
public sealed interface Node {

    /** The data sets that it is made of. */
    List<Node> madeOf();

    /** The records of inputs. */
    record Read(SourceKind source, List<String> inputs) implements Node {
        @Override
        public List<Node> madeOf() {
            return List.of();
        }
    }

    /** What a step makes of records or pairs. */
    record Step(Node before, RecordStep step) implements Node {
        @Override
        public List<Node> madeOf() {
            return List.of(before);
        }
    }

    /** The records of two data sets. */
    record Union(Node first, Node second) implements Node {
        @Override
        public List<Node> madeOf() {
            return List.of(first, second);
        }
    }

    /** What a reduction makes of all pairs of a key, which come from one data set or from two. */
    record Grouping(List<Side> sides, MapStage stage, Reduction reduction) implements Node {
        @Override
        public List<Node> madeOf() {
            return sides.stream().map(Side::pairs).toList();
        }
    }

    /** Pairs that are grouped, and what makes of them the pairs that travel. */
    record Side(Node pairs, MapFunction<Object, Object, Object> function) {}

    /** What a round begins with: what the loop was given, or what the round before has made. */
    record RoundInput(Node start) implements Node {
        @Override
        public List<Node> madeOf() {
            return List.of(start);
        }
    }

    /**
     * What the last round of a loop makes.
     *
     * @param input what each round begins with
     * @param end what a round makes of it
     * @param most how many rounds there are at most
     * @param conditions each ends the loop when it holds after a round
     */
    record Loop(RoundInput input, Node end, int most, List<Until> conditions) implements Node {
        @Override
        public List<Node> madeOf() {
            return List.of(end);
        }
    }

    /** A condition that ends a loop, and the value that it is about. */
    record Until(JobValue<Object> value, Condition<Object> enough) {}
}
