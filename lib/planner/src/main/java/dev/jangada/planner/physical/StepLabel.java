package dev.jangada.planner.physical;

import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.join.JoinSide;
import java.util.List;
import java.util.Optional;

/**
 * Describes a step to users by the API call that it executes.
 *
 * @param callSite the call that the step executes
 * @param sortedSide the side of that call's join that the step sorts, if it does nothing else for the join
 * @param joins the joins that the step performs
 * @param loop the loop that contains the step, if there is one
 */
public record StepLabel(CallSite callSite, Optional<JoinSide> sortedSide, List<JoinUse> joins, Optional<Loop> loop) {
    /** Copies the list. */
    public StepLabel {
        joins = List.copyOf(joins);
    }

    /** Returns what the step computes, such as {@code right side of join (Visits.java:17)}. */
    public String operator() {
        return sidePrefix() + callSite;
    }

    /** Returns the words before the call in {@link #operator}. */
    public String sidePrefix() {
        return sortedSide.map(side -> side.label() + " side of ").orElse("");
    }

    /**
     * The loop that contains a step.
     *
     * @param callSite the call that defines the loop
     * @param maxIterations the maximum number of iterations
     * @param id the node number of the loop
     * @param hasStopCondition whether the loop can end before its last iteration
     */
    public record Loop(CallSite callSite, int maxIterations, int id, boolean hasStopCondition) {}
}
