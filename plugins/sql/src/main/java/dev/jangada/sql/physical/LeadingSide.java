package dev.jangada.sql.physical;

import static dev.jangada.sql.logical.PlanProperties.expands;
import static dev.jangada.sql.logical.PlanProperties.isExpansion;
import static dev.jangada.sql.logical.PlanProperties.isOneRow;
import static dev.jangada.sql.logical.PlanProperties.isSorted;

import dev.jangada.sql.logical.JoinKind;
import dev.jangada.sql.logical.Plan;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Says which input of a join gives the result its order. SQL leaves that order open, but users rely on it in three
 * cases. They take the first rows of a sorted subquery after a join, they do not see that a scalar subquery or
 * {@code unnest} is a join, and they call a function such as {@code last} after a lookup.
 */
enum LeadingSide {
    LEFT,
    RIGHT,
    NONE;

    /** The reasons for which one side leads the other, with the strongest first. */
    private static final List<BiPredicate<Plan, Plan>> RULES = List.of(
            (side, other) -> expands(other, side),
            (side, other) -> isExpansion(side),
            (side, other) -> isSorted(side) || isOneRow(other));

    /**
     * Chooses the side. If a value shows the order, the default is the side that an outer join preserves, or else the
     * larger one.
     */
    static LeadingSide of(Plan.Join join, boolean showsOrder) {
        JoinKind kind = join.kind();
        for (BiPredicate<Plan, Plan> leads : RULES) {
            if (kind.returns(true) && leads.test(join.left(), join.right())) {
                return LEFT;
            } else if (kind.returns(false) && leads.test(join.right(), join.left())) {
                return RIGHT;
            }
        }
        if (!showsOrder) {
            return NONE;
        }
        return kind.returns(true) && (kind.padsWithNulls(false) || !kind.padsWithNulls(true)) ? LEFT : RIGHT;
    }
}
