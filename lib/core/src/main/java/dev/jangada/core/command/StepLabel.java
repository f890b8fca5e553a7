package dev.jangada.core.command;

import java.util.List;
import java.util.Optional;

/**
 * The planner's description of a step, for progress displays. It affects no decision.
 *
 * @param call the operator that the step computes, such as {@code join (Visits.java:17)}. Each further line
 *     explains the strategy of a join that the planner chose just before the step. At most 300 characters
 * @param left the number of remaining steps; empty if that depends on the data, as in a loop
 * @param iteration the loop iteration, starting at 1; 0 outside a loop
 * @param maxIterations the maximum number of iterations of the loop
 */
public record StepLabel(String call, Optional<Integer> left, int iteration, int maxIterations) {
    /** Returns the operator that the step computes. */
    public String operator() {
        return call.lines().findFirst().orElse("");
    }

    /** Returns the explanations of the strategies of joins. */
    public List<String> joins() {
        return call.lines().skip(1).toList();
    }
}
