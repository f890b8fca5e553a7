package dev.jangada.core.command;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.Blob;
import java.util.List;

/**
 * Describes the way on after a step, as the plan of that step has it.
 *
 * @param from where in the job's definition the next step begins; planners alone understand it
 * @param keeps the earlier steps whose results are needed after this one; its own always is
 */
public record NextStep(Blob from, List<JobId> keeps) {
    public NextStep {
        keeps = List.copyOf(keeps);
    }
}
