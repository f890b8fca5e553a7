package dev.jangada.planner.physical;

import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.ShuffledSide;
import dev.jangada.planner.join.JoinSide;
import dev.jangada.planner.physical.PhysicalPlan.Compute;
import dev.jangada.planner.shuffle.Shuffle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells how far the adaptive joins of a job have come at a cursor. Immutable. */
public final class JoinState {
    private final NodeTable nodes;
    private final PhysicalPlan plan;
    private final PlanCursor cursor;

    public JoinState(NodeTable nodes, PhysicalPlan plan, PlanCursor cursor) {
        this.nodes = nodes;
        this.plan = plan;
        this.cursor = cursor;
    }

    public PlanCursor cursor() {
        return cursor;
    }

    /**
     * Returns the key under which a cursor stores the step that shuffled a side of a join. It is negative, unlike node
     * numbers.
     */
    public static int sideKey(NodeTable nodes, Node join, JoinSide side) {
        return -1 - 2 * nodes.number(join) - (side == JoinSide.LEFT ? 0 : 1);
    }

    Optional<JoinChoice> choice(Node join) {
        return Optional.ofNullable(cursor.joins().get(nodes.number(join)));
    }

    /** Returns the side that a join broadcasts, or empty if it is not a broadcast join or not yet known to be one. */
    public Optional<JoinSide> broadcastSide(Node join) {
        return choice(join)
                .filter(choice -> choice.strategy() == JoinChoice.Strategy.BROADCAST)
                .map(JoinChoice::side);
    }

    /** Returns the shuffle of a grouping. */
    public Shuffle shuffle(Node.Grouping grouping) {
        return plan.shuffle(grouping);
    }

    /** Returns whether a node is a broadcast join that has no step, because it runs in the tasks of its consumer. */
    boolean isFused(Node node) {
        return plan.writesShuffleOutput(node) && broadcastSide(node).isPresent();
    }

    /** Returns the step that has shuffled the pairs that map tasks compute for a side. */
    Optional<String> sideStep(Node join, JoinSide side) {
        return Optional.ofNullable(cursor.results().get(sideKey(nodes, join, side)));
    }

    /** Returns the finished steps whose reduce tasks have computed some of the given pairs, in merge order. */
    List<String> feederSteps(Node pairs) {
        return plan.feeders(pairs).stream()
                .flatMap(feeder -> step(feeder).stream())
                .toList();
    }

    /** Returns the feeders of the given pairs that still have to run as steps. */
    List<Compute> pendingFeeders(Node pairs) {
        return plan.feeders(pairs).stream()
                .filter(feeder -> step(feeder).isEmpty() && !isFused(feeder.node()))
                .toList();
    }

    private Optional<String> step(Compute feeder) {
        return Optional.ofNullable(
                cursor.results().get(nodes.number(feeder.chain().end().orElseThrow())));
    }

    /** Returns what has been shuffled of a side so far. */
    ShuffledSide shuffled(Node.Grouping join, JoinSide side) {
        Node pairs = side.of(join).pairs();
        List<String> steps = new ArrayList<>(feederSteps(pairs));
        sideStep(join, side).ifPresent(steps::add);
        return new ShuffledSide(steps, cursor.partitions(plan.shuffle(join)), nodes.types(pairs));
    }

    /** Returns whether map tasks still have to compute pairs of a side. */
    boolean needsMapTasks(Node.Grouping join, JoinSide side) {
        return sideStep(join, side).isEmpty()
                && plan.origins(side.of(join).pairs()).stream()
                        .anyMatch(origin -> !plan.writesShuffleOutput(origin) || isFused(origin));
    }

    /** Returns whether all pairs of a side have been shuffled. */
    boolean isComplete(Node.Grouping join, JoinSide side) {
        return !needsMapTasks(join, side)
                && pendingFeeders(side.of(join).pairs()).isEmpty();
    }

    /** Returns the length of the longest chain of operators that one map task runs to compute the given pairs. */
    int chainLength(Node pairs) {
        int max = 0;
        for (Node origin : plan.origins(pairs)) {
            if (isFused(origin)) {
                max = Math.max(max, 1 + chainLength(probePairs(origin)));
            }
        }
        return max + nodes.chainLength(pairs);
    }

    private Node probePairs(Node join) {
        return broadcastSide(join)
                .orElseThrow()
                .other()
                .of((Node.Grouping) join)
                .pairs();
    }

    /** Returns the largest total size of the hash tables that one map task needs to compute the given pairs. */
    long broadcastBytes(Node pairs) {
        long max = 0;
        for (Node origin : plan.origins(pairs)) {
            if (isFused(origin)) {
                max = Math.max(max, choice(origin).orElseThrow().bytes() + broadcastBytes(probePairs(origin)));
            }
        }
        return max;
    }
}
