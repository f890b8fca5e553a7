package dev.jangada.sql.logical;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** Derives facts about the rows of an operator from the operators below it. Thread-safe. */
public final class PlanProperties {
    private PlanProperties() {}

    /** Returns whether rows have the order of an {@code ORDER BY}. */
    public static boolean isSorted(Plan plan) {
        return operands(plan).stream().anyMatch(operand -> source(operand, true) instanceof Plan.Sort);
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
     * Returns whether one side of a join generates rows for the other. For a query such as {@code FROM t,
     * unnest(f(x))}, DuckDB groups {@code t} by {@code x}, unnests a list for each group, and joins the elements with
     * {@code t}.
     */
    public static boolean expands(Plan elements, Plan table) {
        Set<Plan> tables = expandedTables(elements);
        return operands(table).stream().anyMatch(operand -> tables.contains(source(operand, true)));
    }

    /** Returns whether an operator has such elements, which a later join will bring to their table. */
    public static boolean isExpansion(Plan plan) {
        return !expandedTables(plan).isEmpty();
    }

    private static Set<Plan> expandedTables(Plan plan) {
        List<Plan> operands = operands(plan);
        Set<Plan> tables = identitySet();
        for (Plan operand : operands) {
            if (source(operand, true) instanceof Plan.Aggregate groups
                    && groups.calls().isEmpty()
                    && !(source(operand, false) instanceof Plan.Aggregate)) {
                tables.add(source(groups.input(), true));
            }
        }
        operands.forEach(operand -> tables.remove(source(operand, true)));
        return tables;
    }

    /**
     * Returns an operator, and the inputs whose rows reach it through joins and unions. Each of those is visited once,
     * because a chain of common table expressions can lead to it on exponentially many paths.
     */
    private static List<Plan> operands(Plan plan) {
        List<Plan> all = new ArrayList<>(List.of(plan));
        Set<Plan> visited = identitySet();
        for (int i = 0; i < all.size(); i++) {
            Plan source = source(all.get(i), true);
            if (source instanceof Plan.Union union && visited.add(union)) {
                all.addAll(union.inputs());
            } else if (source instanceof Plan.Join join && visited.add(join)) {
                all.addAll(join.kind().returns(true) ? List.of(join.left()) : List.of());
                all.addAll(join.kind().returns(false) ? List.of(join.right()) : List.of());
            }
        }
        return all;
    }

    private static Set<Plan> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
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
