package dev.jangada.core.state;

import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.FailureCause;

/**
 * Determines whether the output of a stopped job may be published.
 *
 * <p>A PUBLISH attempt may have published the output even if it then failed, timed out, was lost or was stopped. Only
 * the ABORT task can find out.
 */
public final class PublicationStatus {
    private PublicationStatus() {}

    /** Returns whether a PUBLISH attempt of the job was ever assigned. */
    public static boolean wasAttempted(Job job) {
        return job.task(new TaskId(job.id(), TaskKind.PUBLISH, 0)).isPresent();
    }

    /** Returns whether the job is stopping but will succeed if its cleanup finds the output published. */
    public static boolean isInDoubt(Job job) {
        return job.state().isStopping() && wasAttempted(job);
    }

    /** Returns whether the job failed without learning whether its output is published. */
    public static boolean isUnknown(Job job) {
        return job.failureCause().filter(FailureCause::isOutcomeUnknown).isPresent();
    }
}
