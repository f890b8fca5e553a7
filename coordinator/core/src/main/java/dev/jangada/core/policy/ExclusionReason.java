package dev.jangada.core.policy;

import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.cause.Unavailability;
import dev.jangada.core.cause.Unsuitability;
import java.util.List;

/** Why an active worker gets no tasks, of one job or of all. */
public sealed interface ExclusionReason {

    /** It cannot work for any job. */
    record Unavailable(Unavailability unavailability) implements ExclusionReason {}

    /** Its storage or its link does not suit a job. */
    record Unsuitable(Unsuitability unsuitability) implements ExclusionReason {}

    /**
     * Tasks of a job failed there.
     *
     * @param haveSucceededElsewhere false if the state no longer has all of these tasks
     */
    record FailedTasks(JobId job, List<TaskId> tasks, boolean haveSucceededElsewhere) implements ExclusionReason {
        public FailedTasks {
            tasks = List.copyOf(tasks);
        }
    }

    /** Tasks of several jobs failed there and succeeded elsewhere, within the last {@code periodMillis}. */
    record FailedJobs(int jobs, long periodMillis) implements ExclusionReason {}
}
