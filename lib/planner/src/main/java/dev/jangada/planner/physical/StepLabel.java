package dev.jangada.planner.physical;

import dev.jangada.planner.graph.CallSite;
import java.util.Optional;

/**
 * Tells people what a step computes, in the words of the program.
 *
 * @param callSite the call that it computes
 * @param loop the loop that it belongs to, if it does
 */
public record StepLabel(CallSite callSite, Optional<Loop> loop) {

    /**
     * A loop.
     *
     * @param callSite the call that defines it
     * @param maxIterations how many rounds it has at most
     */
    public record Loop(CallSite callSite, int maxIterations) {}
}
