package dev.jangada.planner.join;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.function.Values;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.planner.check.StateCheck;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Throwables;
import dev.jangada.planner.transform.Transform;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A merge join that runs in the reduce tasks of the grouping that computes one of its sides. That side is then not
 * stored, and the join needs no step. A round of PageRank is an example: the sums of a reduce task meet the old ranks
 * of the same partition.
 *
 * @param join the join
 * @param grouping the grouping
 * @param side the side of the join that the grouping computes; the other side is the result of an earlier step
 * @param between the nodes from the grouping to the join, which keep the keys
 */
public record ReduceSideJoin(
        Node.Grouping join, Node.Grouping grouping, JoinSide side, List<Node.Transformed> between) {

    /** Copies the list. */
    public ReduceSideJoin {
        between = List.copyOf(between);
    }

    /**
     * Returns the reduce-side form of a merge join, if a grouping computes one of its sides for this join alone.
     *
     * @param isStored tells whether the result of a node is stored for another reason
     */
    public static Optional<ReduceSideJoin> of(Node.Grouping join, Predicate<Node> isStored) {
        if (Join.valueJoin(join).isEmpty()
                || join.inputs().get(0) == join.inputs().get(1)) {
            return Optional.empty();
        }
        for (JoinSide side : List.of(JoinSide.RIGHT, JoinSide.LEFT)) {
            List<Node.Transformed> between = new ArrayList<>();
            Node node = side.of(join).pairs();
            while (node instanceof Node.Transformed step && !isStored.test(node)) {
                between.add(0, step);
                node = step.input();
            }
            if (node instanceof Node.Grouping grouping
                    && !isStored.test(node)
                    && !Join.isJoin(grouping)
                    && CoPartitioning.isHashPartitioned(grouping)) {
                return Optional.of(new ReduceSideJoin(join, grouping, side, between));
            }
        }
        return Optional.empty();
    }

    /** Returns the side that is the result of an earlier step. */
    public Node storedSide() {
        return side.other().of(join).pairs();
    }

    /**
     * Returns the function that reduces a key and joins it, for one task. It is called for each key of either side. Its
     * values are {@code JoinValue}s, with those of the right side first.
     */
    public Reduction.ByFunction reduction(NodeTable nodes) {
        Reduction.ByFunction result = (Reduction.ByFunction) join.reduction();
        return Reduction.ByFunction.keyPreserving(result.keyType(), result.valueType(), new Reducer(this, nodes));
    }

    /** Owned by the task's thread. */
    private static final class Reducer implements ReduceFunction<Object, Object, Object, Object> {
        private final ValueJoin join;
        private final JoinSide side;
        private final Reduction.ByFunction reduction;
        private final JoinMatcher matcher;
        private final Operator<Object, Object> chain;
        private final List<Operator<Object, Object>> operators = new ArrayList<>();
        private final Type<Object> type;
        private final Type.Decoder<Object> decoder;
        private final ByteSink encoded = new ByteSink(64);
        private final BuildValues build;
        private @Nullable SpillSpace space;

        @SuppressWarnings("NullAway.Init") // Set for the first key.
        private Emitter<Object, Object> out;

        @SuppressWarnings("NullAway.Init")
        private Emitter<Object, Object> reduced;

        Reducer(ReduceSideJoin plan, NodeTable nodes) {
            this.join = Join.valueJoin(plan.join()).orElseThrow();
            this.side = plan.side();
            this.reduction =
                    plan.grouping().reduction().asFunction(plan.grouping().spec());
            this.type = nodes.types(side.of(plan.join()).pairs()).valueType();
            this.decoder = type.decoder();
            this.build = new BuildValues(Join.valueType(plan.join().spec(), JoinSide.RIGHT));
            this.matcher = join.stage(pair -> out.emit(((Pair) pair).key(), ((Pair) pair).value()));
            Operator<Object, Object> next = side == JoinSide.LEFT ? this::match : this::keep;
            for (int i = plan.between().size() - 1; i >= 0; i--) {
                Transform transform = plan.between().get(i).transform();
                next = StateCheck.around(transform.createOperator(next), transform, nodes);
                operators.add(next);
            }
            this.chain = next;
        }

        @Override
        public void reduce(Object key, Values<Object> values, Emitter<Object, Object> emitter) throws Exception {
            if (out != emitter) {
                out = emitter;
                reduced = reduction.emitter(new ChainInput(chain, emitter));
            }
            Join.Sides sides = new Join.Sides(values);
            space = sides.space();
            try {
                reduceAndJoin(key, sides);
            } finally {
                build.reset();
            }
            // Nothing announces the last key. The operators hold no records, so this only runs their checks.
            for (int i = 0; i < operators.size(); i++) {
                operators.get(i).finish();
            }
        }

        private void reduceAndJoin(Object key, Join.Sides sides) throws Exception {
            if (side == JoinSide.LEFT) {
                sides.takeBuildValues(build);
                if (sides.has(JoinSide.LEFT)) {
                    reduction.function().reduce(key, sides.values(JoinSide.LEFT), reduced);
                }
            } else {
                if (sides.has(JoinSide.RIGHT)) {
                    reduction.function().reduce(key, sides.values(JoinSide.RIGHT), reduced);
                }
                join.match(key, sides.values(JoinSide.LEFT), build, matcher);
            }
        }

        private void match(Object pair) throws Exception {
            matcher.match(((Pair) pair).key(), ((Pair) pair).value(), build);
        }

        /** Keeps a copy, because a reduce function may emit the same mutable object several times. */
        private void keep(Object pair) {
            encoded.clear();
            type.encode(((Pair) pair).value(), encoded);
            int length = encoded.length();
            build.append(decoder.decode(Arrays.copyOf(encoded.bytes(), length), 0, length), length, space);
        }
    }

    /** Passes the results of the reduce function to the operators before the join. */
    private static final class ChainInput implements Collector<Object> {
        private final Operator<Object, Object> chain;
        private final Emitter<Object, Object> task;

        ChainInput(Operator<Object, Object> chain, Emitter<Object, Object> task) {
            this.chain = chain;
            this.task = task;
        }

        @Override
        public void emit(Object pair) {
            try {
                chain.accept(pair);
            } catch (Exception e) {
                throw Throwables.<RuntimeException>unchecked(e);
            }
        }

        @Override
        public TaskContext context() {
            return task.context();
        }
    }
}
