package dev.jangada.core.plan;

import dev.jangada.core.Blob;
import dev.jangada.core.StepId;
import java.util.List;

/**
 * The part of a step's plan that describes the following step.
 *
 * @param from the position in the job definition at which the next step starts; only the planner interprets it
 * @param keeps the earlier steps whose results are still needed; the result of the current step is always kept
 */
public record NextStep(Blob from, List<StepId> keeps) {
    public NextStep {
        keeps = List.copyOf(keeps);
    }
}
