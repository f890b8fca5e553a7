package dev.jangada.planner.physical;

import java.util.List;

/**
 * The state of a job after a step that is not its last.
 *
 * @param cursor the cursor from which the next step is resolved
 * @param retainedSteps the earlier steps whose results are still needed; the result of the finished step is always
 *     retained
 */
public record NextStep(PlanCursor cursor, List<String> retainedSteps) {

    /** Copies the list. */
    public NextStep {
        retainedSteps = List.copyOf(retainedSteps);
    }
}
