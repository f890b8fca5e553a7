package dev.jangada.core.progress;

import dev.jangada.core.StepId;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.spec.ResumeRequest;
import java.util.Optional;

/**
 * The reason why a job runs no tasks. Its steps keep their states and their results.
 *
 * @param failure the failure after which the job is held; empty if it is paused
 * @param sinceMillis when it was paused or failed
 * @param pending the request to resume it that a CHECK task is examining
 */
public record Suspension(Optional<FailureCause> failure, long sinceMillis, Optional<Pending> pending) {
    /**
     * A request that waits for its check.
     *
     * @param step the job's current step when the check was queued; the check is valid only for that step
     */
    public record Pending(ResumeRequest request, StepId step) {}

    public Suspension with(Optional<Pending> other) {
        return new Suspension(failure, sinceMillis, other);
    }
}
