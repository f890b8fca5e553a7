package dev.jangada.planner.physical;

import dev.jangada.usercode.CallSite;
import java.util.List;
import java.util.Optional;

/**
 * Describes a step to users.
 *
 * @param name the name of the step and of its tables
 * @param joins the joins that the step performs
 * @param loop the loop that contains the step, if there is one
 */
public record StepLabel(StepName name, List<JoinUse> joins, Optional<Loop> loop) {
    /** Copies the list. */
    public StepLabel {
        joins = List.copyOf(joins);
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
