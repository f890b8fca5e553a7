package dev.jangada.core.state;

import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.value.FailureCause;

/**
 * Says what the masters know about the output of a job that is stopped. A PUBLISH attempt may have published it even if
 * it failed, timed out, was lost or was stopped. Only the ABORT task can find out.
 */
public final class PublicationStatus {
    private PublicationStatus() {}

    /** Whether a PUBLISH attempt of the job was ever assigned. */
    public static boolean wasAttempted(Job job) {
        return job.task(new TaskId(job.id(), TaskKind.PUBLISH, 0)).isPresent();
    }

    /** Whether the job is being stopped, and succeeds nevertheless if its cleanup finds the output published. */
    public static boolean isInDoubt(Job job) {
        return job.state().isStopping() && wasAttempted(job);
    }

    /** Whether the job has failed without learning whether its output is published. */
    public static boolean isUnknown(Job job) {
        return job.failureCause()
                .filter(cause -> cause.kind() == FailureCause.Kind.OUTCOME_UNKNOWN)
                .isPresent();
    }
}
