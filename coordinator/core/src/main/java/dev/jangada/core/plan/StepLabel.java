package dev.jangada.core.plan;

import java.util.Optional;

/**
 * The planner's description of a step, for progress displays. It affects no decision.
 *
 * @param call the name of the step, such as {@code filter users (Visits.java:17)}. At most 300 characters
 * @param left the number of remaining steps; empty if that depends on the data, as in a loop
 * @param iteration the loop iteration, starting at 1; 0 outside a loop
 * @param maxIterations the maximum number of iterations of the loop
 */
public record StepLabel(String call, Optional<Integer> left, int iteration, int maxIterations) {}
