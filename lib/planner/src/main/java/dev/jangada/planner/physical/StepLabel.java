package dev.jangada.planner.physical;

import dev.jangada.planner.graph.CallSite;
import java.util.Optional;

/**
 * Describes a step to users by the API call that it executes.
 *
 * @param callSite the call that the step executes
 * @param loop the loop that contains the step, if there is one
 */
public record StepLabel(CallSite callSite, Optional<Loop> loop) {

    /**
     * The loop that contains a step.
     *
     * @param callSite the call that defines the loop
     * @param maxIterations the maximum number of iterations
     */
    public record Loop(CallSite callSite, int maxIterations) {}
}
