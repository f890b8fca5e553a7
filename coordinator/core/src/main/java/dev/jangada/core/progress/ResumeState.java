package dev.jangada.core.progress;

import dev.jangada.core.Blob;
import dev.jangada.core.StepId;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.ResumeAnswer;
import dev.jangada.core.spec.JobSpec;
import java.util.Optional;

/**
 * The state of a job that has been paused or held.
 *
 * @param suspension present while the job is paused or held
 * @param version increases whenever workers must reload the job's description and code
 * @param revision present once the job has been resumed after a check
 * @param outcome the answer to the last request that has one
 */
public record ResumeState(
        Optional<Suspension> suspension, int version, Optional<Revision> revision, Optional<Outcome> outcome) {
    /** The state of a job that has never been suspended. */
    public static final ResumeState NONE = new ResumeState(Optional.empty(), 0, Optional.empty(), Optional.empty());

    /**
     * The last point at which the job's code or inputs may have changed.
     *
     * @param step the step that was running; its maps may give different output when they run again
     * @param inputs the result of the check
     * @param submittedHash the {@link JobSpec#hash} of the job as it was submitted, to recognize a repeated submission
     */
    public record Revision(StepId step, Blob inputs, long submittedHash) {}

    /** The answer to the request to resume that has this token. */
    public record Outcome(String token, ResumeAnswer answer) {}

    /** Returns the failure after which the job is held, if it is held. */
    public Optional<FailureCause> heldFailure() {
        return suspension.flatMap(Suspension::failure);
    }

    /** Returns the request that is being checked, if any. */
    public Optional<Suspension.Pending> pending() {
        return suspension.flatMap(Suspension::pending);
    }

    /**
     * Returns a copy with another suspension. A check runs the requested code, so its start and end change the version.
     */
    public ResumeState with(Optional<Suspension> other) {
        boolean isSameCode = pending().equals(other.flatMap(Suspension::pending));
        return new ResumeState(other, isSameCode ? version : version + 1, revision, outcome);
    }

    public ResumeState with(Revision newer) {
        return new ResumeState(suspension, version, Optional.of(newer), outcome);
    }

    public ResumeState with(Outcome newer) {
        return new ResumeState(suspension, version, revision, Optional.of(newer));
    }

    /** Returns the size that counts against the limit on the state. */
    public long bytes() {
        return revision.map(last -> last.inputs().size()).orElse(0);
    }
}
