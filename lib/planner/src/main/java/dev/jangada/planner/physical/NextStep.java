package dev.jangada.planner.physical;

import java.util.List;

/**
 * Says how a job goes on after a step.
 *
 * @param cursor where it then is
 * @param retainedSteps the ids of earlier steps whose results are needed after this one; what this one leaves is needed always
 */
public record NextStep(PlanCursor cursor, List<String> retainedSteps) {

    /** Copies the list. */
    public NextStep {
        retainedSteps = List.copyOf(retainedSteps);
    }
}
