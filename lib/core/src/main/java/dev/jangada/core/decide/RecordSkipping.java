package dev.jangada.core.decide;

import dev.jangada.core.Limits;
import dev.jangada.core.command.Failure;
import dev.jangada.core.command.PoisonRecord;
import dev.jangada.core.event.Event;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.value.RetryRestrictions;
import dev.jangada.core.value.StepsTaken;

/**
 * Leaves out records that user code can't take, if the job allows it: "Skipping Bad Records" of Dean and Ghemawat,
 * MapReduce (OSDI 2004), section 4.6. When a task has failed twice in a row at one record, its next attempts are told to
 * skip it, and those failures count no more.
 */
final class RecordSkipping {
    private static final int FAILURES_TO_SKIP = 2;

    private RecordSkipping() {}

    /** What the failure, which has been emitted, means for the task: itself, or that too many records would be skipped. */
    static Failure afterFailure(CommandContext context, Attempt failed, Failure failure) {
        RetryRestrictions restrictions = failed.task().restrictions();
        if (failure.record().isEmpty() || restrictions.consecutiveFailures() < FAILURES_TO_SKIP) {
            return failure;
        }
        PoisonRecord record = failure.record().get();
        Job job = context.state().job(failed.id().task().job()).orElseThrow();
        int allowed = Math.min(job.spec().options().skippableRecords(), Limits.SKIPS_PER_JOB);
        int before = job.steps().isLaterStep()
                ? context.state()
                        .firstStep(job)
                        .steps()
                        .taken()
                        .map(StepsTaken::skips)
                        .orElse(0)
                : 0;
        if (before + job.skips() < allowed) {
            context.emit(new Event.RecordSkipped(failed.id().task(), record, restrictions.consecutiveFailures()));
            return failure;
        }
        String message = "the job may skip " + allowed + " records and has skipped them all; the next one is at "
                + record.where() + ": " + failure.message();
        return new Failure(
                Failure.Kind.PERMANENT,
                Limits.truncate(message, Limits.MESSAGE_LENGTH),
                failure.logTail(),
                failure.record());
    }
}
