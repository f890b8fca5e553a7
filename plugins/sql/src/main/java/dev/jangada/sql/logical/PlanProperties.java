package dev.jangada.sql.logical;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** Derives facts about the rows of an operator from the operators below it. Thread-safe. */
public final class PlanProperties {
    private PlanProperties() {}

    /** Returns whether rows have the order of an {@code ORDER BY}. */
    public static boolean isSorted(Plan plan) {
        return isSorted(plan, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** Visits each join once. A chain of common table expressions can reach it on exponentially many paths. */
    private static boolean isSorted(Plan plan, Set<Plan> visited) {
        Plan source = source(plan, true);
        if (source instanceof Plan.Join join && visited.add(join)) {
            return (join.kind().returns(true) && isSorted(join.left(), visited))
                    || (join.kind().returns(false) && isSorted(join.right(), visited));
        }
        return source instanceof Plan.Sort;
    }

    /** Returns whether there is at most one row. */
    public static boolean isOneRow(Plan plan) {
        Plan source = source(plan, false);
        if (source instanceof Plan.Join join) {
            return join.kind() == JoinKind.INNER && isOneRow(join.left()) && isOneRow(join.right());
        }
        return source instanceof Plan.Limit
                || (source instanceof Plan.Aggregate aggregate
                        && aggregate.keys().isEmpty());
    }

    /**
     * Returns whether one side of a join generates rows for the other. For a query such as {@code FROM t, unnest(f(x))}, DuckDB groups
     * {@code t} by {@code x}, unnests a list for each group, and joins the elements with {@code t}.
     */
    @SuppressWarnings("ReferenceEquality") // Both sides read the same operator, and equals can take exponential time.
    public static boolean expands(Plan side, Plan other) {
        return source(side, true) instanceof Plan.Aggregate groups
                && !(source(side, false) instanceof Plan.Aggregate)
                && source(groups.input(), true) == source(other, true);
    }

    /** Skips the operators that keep the order of rows, other than {@code LIMIT 1}. */
    private static Plan source(Plan plan, boolean mayAddRows) {
        if (plan instanceof Plan.Compute compute && (mayAddRows || !compute.unnests())) {
            return source(compute.input(), mayAddRows);
        } else if (plan instanceof Plan.Lateral lateral && mayAddRows) {
            return source(lateral.input(), true);
        } else if (plan instanceof Plan.Aggregate aggregate && aggregate.isDistinct()) {
            return source(aggregate.input(), mayAddRows);
        } else if (plan instanceof Plan.Filter filter) {
            return source(filter.input(), mayAddRows);
        } else if (plan instanceof Plan.Limit limit && limit.count() > 1) {
            return source(limit.input(), mayAddRows);
        } else if (plan instanceof Plan.Window window && window.keepsOrder()) {
            return source(window.input(), mayAddRows);
        }
        return plan instanceof Plan.Shared shared ? source(shared.output().plan(), mayAddRows) : plan;
    }
}
