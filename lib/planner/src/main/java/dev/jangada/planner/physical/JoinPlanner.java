package dev.jangada.planner.physical;

import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinSide;
import dev.jangada.planner.physical.JoinChoice.Obstacle;
import dev.jangada.planner.physical.JoinChoice.Strategy;
import dev.jangada.planner.physical.PhysicalPlan.Compute;
import dev.jangada.planner.physical.PhysicalPlan.ShuffleSide;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the strategy of each adaptive join while the job runs.
 *
 * <p>The side that seems smaller runs first, in a step of its own, and is partitioned as for a shuffle join. Its
 * measured size then decides. If it is small, it is broadcast. Otherwise the reduce tasks read it as it is, so no work
 * was wasted.
 *
 * <p>The choices depend only on the input and on the results of earlier steps. A job that rolls back makes them again
 * in the same way.
 */
public final class JoinPlanner {
    /** The limit on the side from which a Bloom filter is built. Every executor reads that side once. */
    static final long MAX_FILTER_SOURCE_BYTES = 256L << 20;

    /** The size of an input that cannot be measured. Sums of it do not overflow. */
    public static final long UNKNOWN_BYTES = 1L << 50;

    /** A right side whose input is this many times below the limit goes first, because it costs almost nothing. */
    private static final int TINY_DIVISOR = 32;

    /**
     * A filter is assumed to keep a tenth of its records, as in System R (Selinger et al., "Access path selection in a
     * relational database management system", 1979).
     */
    private static final int FILTER_DIVISOR = 10;

    /**
     * A loop broadcasts a changing side only up to this fraction of the limit. A larger table misses the processor's
     * cache for every pair, while the constant side needs to be partitioned only once.
     */
    private static final int LOOP_DIVISOR = 8;

    /** Each group of this many slots reads the source of a Bloom filter, so the filtered side must be larger. */
    private static final int SLOTS_PER_FILTER = 16;

    private final NodeTable nodes;
    private final PhysicalPlan plan;
    private final StepResults results;
    private final JoinPlanner.InputSizes inputs;
    private final JoinLimits limits;
    private boolean hasGuessedFilters;

    public JoinPlanner(
            NodeTable nodes, PhysicalPlan plan, StepResults results, JoinPlanner.InputSizes inputs, JoinLimits limits) {
        this.nodes = nodes;
        this.plan = plan;
        this.results = results;
        this.inputs = inputs;
        this.limits = limits;
    }

    /** Measures what map tasks would read. */
    @FunctionalInterface
    public interface InputSizes {
        /** Returns the approximate size of the source of a branch in bytes, or {@link #UNKNOWN_BYTES}. */
        long bytes(MapBranch branch);
    }

    /** Returns the cursor with a strategy for each join of which one side has become complete. */
    public PlanCursor choose(PlanCursor from) {
        PlanCursor cursor = from;
        for (Node.Grouping join : plan.openJoins(from.entry())) {
            JoinState state = new JoinState(nodes, plan, cursor);
            for (JoinSide side : List.of(JoinSide.RIGHT, JoinSide.LEFT)) {
                if (state.choice(join).isEmpty() && state.isComplete(join, side)) {
                    cursor = cursor.withJoin(nodes.number(join), choose(state, join, side));
                    break;
                }
            }
        }
        return cursor;
    }

    private JoinChoice choose(JoinState state, Node.Grouping join, JoinSide side) {
        JoinSide other = side.other();
        long stored = results.storedBytes(state.shuffled(join, side));
        Obstacle obstacle = obstacle(state, join, side, stored);
        if (obstacle == Obstacle.NONE) {
            long bytes = results.tableBytes(state.shuffled(join, side), limits.broadcastBytes());
            if (bytes + state.broadcastBytes(other.of(join).pairs()) <= limits.broadcastBytes()) {
                return new JoinChoice(Strategy.BROADCAST, side, bytes, obstacle);
            }
            obstacle = bytes > limits.broadcastBytes() ? Obstacle.SIZE : Obstacle.TASK_FULL;
        }
        long ratio = limits.filterRatio() * Math.max(1, state.cursor().slots() / SLOTS_PER_FILTER);
        boolean filters = stored <= MAX_FILTER_SOURCE_BYTES
                && !state.isComplete(join, other)
                && isWorthFiltering(state, join, other, stored * ratio);
        return new JoinChoice(filters ? Strategy.FILTERED_SHUFFLE : Strategy.SHUFFLE, side, stored, obstacle);
    }

    /** Returns what prevents broadcasting a side, as far as that is known without reading it. */
    private Obstacle obstacle(JoinState state, Node.Grouping join, JoinSide side, long storedBytes) {
        if (!plan.mayBroadcast(join, side)) {
            return plan.mayBroadcast(join, JoinSide.RIGHT) ? Obstacle.KIND : Obstacle.SORTED_RESULT;
        } else if (storedBytes > 2 * limits.broadcastBytes()) { // A stored pair is not that much larger.
            return Obstacle.SIZE;
        } else if (storedBytes > limits.broadcastBytes() / LOOP_DIVISOR
                && plan.isLoopInvariant(join, side.other())
                && !plan.isLoopInvariant(join, side)) {
            return Obstacle.SIZE;
        } else if (!state.shuffled(join, side.other()).steps().isEmpty()) {
            return Obstacle.OTHER_SIDE_SHUFFLED;
        }
        int operators = state.chainLength(side.other().of(join).pairs())
                + plan.compute(join).chain().transforms().size();
        return operators > NodeTable.MAX_CHAIN ? Obstacle.TASK_FULL : Obstacle.NONE;
    }

    /** A side that is the same in all iterations is not filtered, so that it needs to be shuffled only once. */
    private boolean isWorthFiltering(JoinState state, Node.Grouping join, JoinSide side, long cost) {
        return Join.valueJoin(join).orElseThrow().kind().ignoresUnmatched(side)
                && !plan.isLoopInvariant(join, side)
                && estimate(state, side.of(join).pairs()) > Math.max(limits.broadcastBytes(), cost);
    }

    /** Returns whether the entry at a cursor needs no step. Call {@link #choose(PlanCursor)} first. */
    public boolean skips(PlanCursor cursor) {
        JoinState state = new JoinState(nodes, plan, cursor);
        PhysicalPlan.Entry entry = plan.entries().get(cursor.entry());
        return entry instanceof ShuffleSide sort ? !runs(state, sort) : state.isFused(entry.node());
    }

    private boolean runs(JoinState state, ShuffleSide entry) {
        Node.Grouping join = entry.node();
        JoinSide side = entry.side();
        if (!state.needsMapTasks(join, side)) {
            return false;
        } else if (entry.phase() == ShuffleSide.Phase.LOOP_INVARIANT) {
            return state.broadcastSide(join).isEmpty();
        } else if (state.choice(join).isPresent() || !isWorthMeasuring(state, join, side)) {
            return false;
        }
        return entry.phase() == ShuffleSide.Phase.BEFORE_FEEDERS
                ? goesBeforeFeeders(state, join, side)
                : first(state, join).equals(Optional.of(side));
    }

    private boolean isWorthMeasuring(JoinState state, Node.Grouping join, JoinSide side) {
        return plan.mayBroadcast(join, side) || isWorthFiltering(state, join, side.other(), 0);
    }

    /** The result of an aggregation is usually far smaller than its input, so only a small side goes before it. */
    private boolean goesBeforeFeeders(JoinState state, Node.Grouping join, JoinSide side) {
        Node other = side.other().of(join).pairs();
        List<Compute> feeders = state.pendingFeeders(other);
        if (feeders.isEmpty() || !state.pendingFeeders(side.of(join).pairs()).isEmpty()) {
            return false;
        }
        long bytes = estimate(state, side.of(join).pairs());
        boolean isAggregated = feeders.stream()
                .map(feeder -> (Node.Grouping) feeder.node())
                .allMatch(grouping -> grouping.spec().combiner().isPresent());
        return (side == JoinSide.RIGHT && bytes <= limits.broadcastBytes())
                || (!isAggregated && bytes < estimate(state, other));
    }

    /** Returns the side to measure. Users are asked to put the smaller side on the right, so that side is preferred. */
    private Optional<JoinSide> first(JoinState state, Node.Grouping join) {
        boolean left = isWorthMeasuring(state, join, JoinSide.LEFT);
        if (!isWorthMeasuring(state, join, JoinSide.RIGHT)) {
            return left ? Optional.of(JoinSide.LEFT) : Optional.empty();
        }
        long rightBytes = estimate(state, JoinSide.RIGHT.of(join).pairs());
        // A wrong guess about filters must not prevent a broadcast that is certain.
        int divisor = rightBytes > limits.broadcastBytes() ? FILTER_DIVISOR : 1;
        if (left && divisor > 1) {
            long leftBytes = estimate(state, JoinSide.LEFT.of(join).pairs());
            hasGuessedFilters |= 2 * (leftBytes / divisor) <= rightBytes && 2 * leftBytes >= rightBytes / divisor;
        }
        boolean isLeftFarSmaller = left
                && 2 * estimate(state, JoinSide.LEFT.of(join).pairs(), divisor)
                        < estimate(state, JoinSide.RIGHT.of(join).pairs(), divisor);
        return Optional.of(
                isLeftFarSmaller && rightBytes > limits.broadcastBytes() / TINY_DIVISOR
                        ? JoinSide.LEFT
                        : JoinSide.RIGHT);
    }

    /** Returns whether a filter more or less could have changed a choice of this planner. */
    public boolean hasGuessedFilters() {
        return hasGuessedFilters;
    }

    /** Returns the size of the input from which the given pairs still have to be computed. */
    private long estimate(JoinState state, Node pairs) {
        return estimate(state, pairs, 1);
    }

    /** Does the same, but divides the size of each input that is filtered. */
    private long estimate(JoinState state, Node pairs, int divisor) {
        long bytes = 0;
        for (MapBranch branch : new StepCompiler(nodes, plan, state.cursor(), () -> results).branches(pairs)) {
            bytes += inputs.bytes(branch) / (branch.isFiltered() ? divisor : 1);
        }
        for (Compute feeder : state.pendingFeeders(pairs)) {
            for (Node input : feeder.node().inputs()) {
                // The size of a step that a feeder merges is not measured, because no choice would depend on it.
                bytes += state.feederSteps(input).isEmpty() ? estimate(state, input, divisor) : UNKNOWN_BYTES;
            }
        }
        return Math.min(bytes, UNKNOWN_BYTES);
    }
}
