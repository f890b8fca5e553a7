package dev.jangada.sql.physical;

import dev.jangada.sql.logical.JoinKind;
import dev.jangada.sql.logical.Plan;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Says which input of a join gives the result its order. SQL leaves that order open, but users rely on it in three cases. They
 * take the first rows of a sorted subquery after a join, they do not see that a scalar subquery is a join, and they call a function
 * such as {@code last} after a lookup.
 */
enum LeadingSide {
    LEFT,
    RIGHT,
    NONE;

    /** Chooses the side. If a value shows the order, the default is the side that an outer join preserves, or else the larger one. */
    static LeadingSide of(Plan.Join join, boolean showsOrder) {
        JoinKind kind = join.kind();
        if (kind.returns(true) && (isSorted(join.left()) || isOneRow(join.right()))) {
            return LEFT;
        } else if (kind.returns(false) && (isSorted(join.right()) || isOneRow(join.left()))) {
            return RIGHT;
        } else if (!showsOrder) {
            return NONE;
        }
        return kind.returns(true) && (kind.padsWithNulls(false) || !kind.padsWithNulls(true)) ? LEFT : RIGHT;
    }

    /** Returns whether rows have the order of an {@code ORDER BY}. */
    private static boolean isSorted(Plan plan) {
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
    private static boolean isOneRow(Plan plan) {
        Plan source = source(plan, false);
        if (source instanceof Plan.Join join) {
            return join.kind() == JoinKind.INNER && isOneRow(join.left()) && isOneRow(join.right());
        }
        return source instanceof Plan.Limit
                || (source instanceof Plan.Aggregate aggregate
                        && aggregate.keys().isEmpty());
    }

    /** Skips the operators that keep the order of rows, other than {@code LIMIT 1}. Of these, only {@code unnest} adds rows. */
    private static Plan source(Plan plan, boolean mayAddRows) {
        if (plan instanceof Plan.Compute compute && (mayAddRows || !compute.unnests())) {
            return source(compute.input(), mayAddRows);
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
