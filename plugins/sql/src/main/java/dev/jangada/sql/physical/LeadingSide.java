package dev.jangada.sql.physical;

import static dev.jangada.sql.logical.PlanProperties.expands;
import static dev.jangada.sql.logical.PlanProperties.isOneRow;
import static dev.jangada.sql.logical.PlanProperties.isSorted;

import dev.jangada.sql.logical.JoinKind;
import dev.jangada.sql.logical.Plan;

/**
 * Says which input of a join gives the result its order. SQL leaves that order open, but users rely on it in three cases. They
 * take the first rows of a sorted subquery after a join, they do not see that a scalar subquery or {@code unnest} is a join, and they call a function
 * such as {@code last} after a lookup.
 */
enum LeadingSide {
    LEFT,
    RIGHT,
    NONE;

    /** Chooses the side. If a value shows the order, the default is the side that an outer join preserves, or else the larger one. */
    static LeadingSide of(Plan.Join join, boolean showsOrder) {
        JoinKind kind = join.kind();
        if (kind.returns(true)
                && (isSorted(join.left()) || isOneRow(join.right()) || expands(join.right(), join.left()))) {
            return LEFT;
        } else if (kind.returns(false)
                && (isSorted(join.right()) || isOneRow(join.left()) || expands(join.left(), join.right()))) {
            return RIGHT;
        } else if (!showsOrder) {
            return NONE;
        }
        return kind.returns(true) && (kind.padsWithNulls(false) || !kind.padsWithNulls(true)) ? LEFT : RIGHT;
    }
}
