package dev.jangada.core.cause;

import java.util.Optional;

/** The answer to a request to resume a job. After a refusal the job stays suspended, and keeps its results. */
public sealed interface ResumeAnswer {

    /** Returns whether the request was refused. */
    default boolean isRefused() {
        return !(this instanceof Accepted);
    }

    /**
     * The job resumes, or would resume if the request were not a dry run.
     *
     * @param ignoredChange a change that affects the kept work, if the request asked to keep it anyway
     * @param repetition the finished work that runs again, if any
     * @param notice the newer files that the job leaves out, or why it lists its inputs again
     */
    record Accepted(
            RetainedWork kept,
            Optional<ChangeReason> ignoredChange,
            Optional<Repetition> repetition,
            InputNotice notice)
            implements ResumeAnswer {

        /** Returns the answer for a job whose finished work no change affects. */
        public static Accepted keeping(RetainedWork kept) {
            return new Accepted(kept, Optional.empty(), Optional.empty(), InputNotice.NONE);
        }

        /** Returns a copy with another notice. */
        public Accepted with(InputNotice other) {
            return new Accepted(kept, ignoredChange, repetition, other);
        }
    }

    /** The job was paused while the request was being checked. */
    record Withdrawn() implements ResumeAnswer {}

    /** The CHECK task failed. */
    record CheckFailed(Cause cause) implements ResumeAnswer {}

    /** The request asked to keep results that do not fit the new ones. The job could resume at {@code fromStep}. */
    record Incompatible(ChangeReason change, int fromStep) implements ResumeAnswer {}

    /**
     * The job lost results during the check, and can no longer resume at {@code step}. It could at {@code fromStep}.
     */
    record StepNotKept(int step, int fromStep) implements ResumeAnswer {}

    /**
     * A listed file of a paused job has changed, and the request did not ask to list the inputs again.
     *
     * @param change a clause that names the file
     */
    record InputChanged(String change) implements ResumeAnswer {}

    /** The check would have to be repeated, but the job has had {@link Limits#CHECKS_PER_JOB} checks. */
    record TooManyChecks() implements ResumeAnswer {}

    /**
     * Finished work that runs again.
     *
     * @param changedStep the first step that the change affects; above {@code firstStep} if its input is not kept
     * @param isOfReduces whether only the reduce tasks of {@code firstStep} run again
     * @param alternative what a request to keep results would keep; empty if such a request would be refused
     * @param repeatedMillis how long the repeated work took
     */
    record Repetition(
            ChangeReason change,
            int changedStep,
            int firstStep,
            int lastStep,
            boolean isOfReduces,
            Optional<RetainedWork> alternative,
            long repeatedMillis) {}
}
