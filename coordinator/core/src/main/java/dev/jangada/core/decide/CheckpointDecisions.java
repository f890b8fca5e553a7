package dev.jangada.core.decide;

import dev.jangada.core.Blob;
import dev.jangada.core.Limits;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.progress.Checkpoint;
import dev.jangada.core.progress.Checkpoints;
import dev.jangada.core.progress.StepsTaken;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StoredOutputs;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a job writes a checkpoint, when the checkpoint is complete, and when it is lost.
 *
 * <p>A checkpoint records a step boundary at which all needed results are stored.
 */
final class CheckpointDecisions {

    /** How often a task tries to read from unreachable storage before the file is considered lost. */
    private static final int MAX_READ_ATTEMPTS = 3;

    private CheckpointDecisions() {}

    /**
     * Returns whether a checkpoint is due after the step that just ended. A job without output has no staging
     * directory, so it writes none.
     */
    static boolean isDue(CommandContext context, Job job) {
        long interval = job.spec().options().checkpointMillis();
        long since = Math.max(job.startedMillis(), job.checkpoints().sinceMillis());
        return interval > 0
                && job.firstStep().plan().orElseThrow().publishes()
                && context.state().timeMillis() - since >= currentInterval(job.checkpoints(), interval);
    }

    /**
     * After a rollback, the interval starts at zero and at least doubles with each checkpoint, up to the configured
     * value. A job therefore makes progress with any interval, as long as one step and its checkpoint fit between two
     * losses.
     *
     * <p>With a fixed interval:
     *
     * <ol>
     *   <li>The interval is 30 s, and a worker is lost every 20 s.
     *   <li>Each rollback restarts the interval, so no checkpoint is ever due.
     *   <li>Each loss undoes all work, until the job has exhausted its loss budget.
     * </ol>
     *
     * <p>One early checkpoint followed by the full interval would save only one step for each loss.
     */
    private static long currentInterval(Checkpoints checkpoints, long configured) {
        return checkpoints.rollbackMillis() == 0
                ? configured
                : Math.min(configured, checkpoints.sinceMillis() - checkpoints.rollbackMillis());
    }

    /**
     * Records a checkpoint after {@code done}, whose {@code results} are stored. It costs nothing, so it need not be
     * due.
     */
    static void record(CommandContext context, Step done, Blob from, List<Checkpoint.Result> results) {
        Job job = done.job();
        boolean hasFiles = results.stream().anyMatch(result -> result.parts() > 0);
        if (isDue(context, job) || (hasFiles && job.spec().options().checkpointMillis() > 0)) {
            context.emit(new Event.CheckpointWritten(job.id(), after(done, job.position(), from, results)));
        }
    }

    /**
     * Records a checkpoint at the start of a running step, once all that it may read is stored. No step has waited for
     * those uploads. Without the checkpoint they would protect only this step:
     *
     * <ol>
     *   <li>The inputs of iteration 20 of a loop are stored. The iteration ends, and releases them.
     *   <li>A worker dies in iteration 21, and the job rolls back to its beginning.
     * </ol>
     *
     * <p>A suspended job keeps its checkpoint, from which its user may want to resume.
     */
    static void recordAtStart(CommandContext context, Step current) {
        Job job = current.job();
        List<Step> reads = job.results(current);
        if (job.spec().options().checkpointMillis() > 0
                && !job.isSuspended()
                && StoredOutputs.hasStoredInputs(current)) {
            Step previous = reads.get(reads.size() - 1);
            Checkpoint start =
                    after(previous, job.position() - 1, current.spec().from(), StepDecisions.results(current));
            context.emit(new Event.CheckpointWritten(job.id(), start));
        }
    }

    private static Checkpoint after(Step before, int steps, Blob from, List<Checkpoint.Result> results) {
        StepsTaken taken = before.job().taken();
        return new Checkpoint(
                from,
                results,
                before.counters(),
                taken.counters(),
                taken.skips(),
                steps,
                before.label().map(StepLabel::iteration).orElse(0),
                taken.work());
    }

    /** Returns whether the report is about a result that the reader's step reads from the checkpoint. */
    static boolean concernsCheckpoint(CommandContext context, Command.ReportOutputLost report) {
        return context.state()
                .step(report.reader().task().step())
                .filter(step ->
                        step.spec().stored().contains(report.lost().task().step()))
                .isPresent();
    }

    /**
     * Handles an unreadable checkpoint file. One missing or corrupt file invalidates the whole checkpoint, and the job
     * restarts from its beginning.
     *
     * <p>If the checkpoint were kept, the job would roll back to it, fail to read the same file, and roll back again
     * until its loss budget is exhausted.
     */
    static Reply unreadable(CommandContext context, Command.ReportOutputLost report) {
        return AttemptDecisions.withOwnedAttempt(
                context,
                report.reader(),
                report.worker(),
                reader -> AttemptDecisions.ifLive(context, reader, () -> unreadable(context, report, reader)));
    }

    private static void unreadable(CommandContext context, Command.ReportOutputLost report, Attempt reader) {
        if (report.errorKind() == FetchErrorKind.UNREACHABLE && mayReadAgain(reader)) {
            return;
        }
        String error = Limits.truncate(report.error(), Limits.REASON_LENGTH);
        context.emit(new Event.CheckpointLost(report.reader().task().job()));
        StepDecisions.rollBack(context, reader, new Cause.CheckpointUnreadable(reader.id(), reader.worker(), error));
    }

    /**
     * Returns whether the reader's task tries again after it could not reach the storage. Lost workers do not count as
     * tries.
     */
    static boolean mayReadAgain(Attempt reader) {
        long failed = reader.task().attempts().stream()
                .filter(attempt -> attempt.failure().equals(Optional.of(Failure.Kind.FETCH)))
                .count();
        return failed + 1 < MAX_READ_ATTEMPTS;
    }
}
