package dev.jangada.core.decide;

import dev.jangada.core.Limits;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.event.Event;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PoisonRecord;
import dev.jangada.core.retry.RecordedFailure;
import dev.jangada.core.retry.RetryRestrictions;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Step;

/**
 * Skips records on which user code keeps failing, if the job allows it. See "Skipping Bad Records" in Dean and
 * Ghemawat, MapReduce (OSDI 2004), section 4.6.
 *
 * <p>After a task has failed twice in a row on the same record, its later attempts skip that record. Those two failures
 * no longer count against the budget.
 *
 * <p>If one failure were enough, a transient error would drop a good record from the output.
 */
final class RecordSkipping {
    private static final int FAILURES_TO_SKIP = 2;

    private RecordSkipping() {}

    /**
     * Skips the record if the failure, which is already applied, calls for it. Returns {@code failure}, or a permanent
     * failure if the job may not skip any more records.
     */
    static RecordedFailure afterFailure(CommandContext context, Attempt failed, RecordedFailure failure) {
        RetryRestrictions restrictions = failed.task().restrictions();
        if (failure.record().isEmpty() || restrictions.consecutiveFailures() < FAILURES_TO_SKIP) {
            return failure;
        }
        PoisonRecord record = failure.record().get();
        Step step = context.step(failed.id().task());
        int allowed = Math.min(step.job().spec().options().skippableRecords(), Limits.SKIPS_PER_JOB);
        if (step.job().taken().skips() + step.skips() < allowed) {
            context.emit(new Event.RecordSkipped(failed.id().task(), record, restrictions.consecutiveFailures()));
            return failure;
        }
        return new RecordedFailure(
                Failure.Kind.PERMANENT,
                new Cause.SkipLimitReached(
                        allowed, record.where(), failure.cause().error()),
                failure.logTail(),
                failure.record(),
                failure.exception());
    }
}
