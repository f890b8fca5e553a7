package dev.jangada.core.decide;

import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.StoredOutputs;
import java.util.List;

/** Decides which outputs are stored, and how long a step waits for its result to be stored. */
final class UploadDecisions {
    private UploadDecisions() {}

    /**
     * Records the outcome of an upload. Only the holder may report it, in a valid epoch and for an output that is still
     * needed. Otherwise:
     *
     * <ol>
     *   <li>w1 is fenced during an upload. Its output is lost, and the map runs again.
     *   <li>A late report from w1 marks the old attempt as stored, although it is no longer the result of its task.
     * </ol>
     */
    static Reply report(CommandContext context, Command.ReportUpload report) {
        return AttemptDecisions.withOwnedAttempt(context, report.output(), report.worker(), output -> {
            if (output.isStored()) {
                return CommandContext.accepted();
            }
            if (!output.worker().equals(report.worker())
                    || context.state().trusted(report.worker()).isEmpty()) {
                return WorkerDecisions.stale(report.worker());
            }
            Step step = context.step(report.output().task());
            if (!output.keepsRunFile()
                    || !StoredOutputs.isPossible(step)
                    || !StepResult.isOutputNeeded(step, output.task().kind())) {
                return CommandContext.refused(Refusal.NOT_LIVE, output + " has no output that needs to be stored");
            }
            String error = Limits.truncate(report.error(), Limits.REASON_LENGTH);
            switch (report.result()) {
                case STORED -> stored(context, step, output);
                case FAILED -> failed(context, step, output, output.uploadFailures() + 1, error);
                case REFUSED -> failed(context, step, output, Limits.UPLOAD_FAILURES, error);
                case UNREADABLE ->
                    LossDecisions.outputLost(context, step, output, new Cause.OutputUnreadable(output.worker(), error));
            }
            return CommandContext.accepted();
        });
    }

    private static void stored(CommandContext context, Step step, Attempt output) {
        context.emit(new Event.OutputStored(output.id()));
        Step current = step.job().currentStep();
        boolean isWaiting = StoredOutputs.isWaiting(current);
        if (isWaiting && StoredOutputs.awaited(current).isEmpty()) {
            StepDecisions.advance(context, current);
        } else if (!isWaiting && step.isResultNeeded()) {
            CheckpointDecisions.recordAtStart(context, current);
        }
    }

    private static void failed(CommandContext context, Step step, Attempt output, int failures, String error) {
        if (output.uploadFailures() < Limits.UPLOAD_FAILURES) {
            context.emit(new Event.UploadFailed(output.id(), failures, error));
        }
        boolean isAwaited = output.task().kind() == StepResult.producerKind(step) && StoredOutputs.isAwaited(step);
        if (isAwaited && hasFailedTooOften(context, step, output)) {
            stopWaiting(context, step.job().currentStep(), output, error);
        }
    }

    /**
     * Ends a step whose tasks are all committed, unless its result must be stored first. That is the case if a
     * checkpoint is due, or if a preemptible worker holds a part. The step also waits while a suspected worker holds a
     * part of its own result.
     *
     * <p>If the step did not wait for such a worker:
     *
     * <ol>
     *   <li>The step ends and releases its inputs, while a part of its result is still being uploaded.
     *   <li>The worker is preempted or does not return, and the job rolls back.
     * </ol>
     */
    static void endOrWait(CommandContext context, Step step) {
        TaskKind producer = StepResult.producerKind(step);
        if (context.state().suspected().stream().anyMatch(worker -> worker.holds(step, producer))) {
            context.emit(new Event.ResultAwaited(step.id()));
            return;
        }
        List<Attempt> parts = StoredOutputs.awaited(step).stream()
                .flatMap(result -> StepResult.parts(result).stream())
                .filter(part -> !part.isStored())
                .toList();
        boolean isWanted = CheckpointDecisions.isDue(context, step.job())
                || parts.stream().anyMatch(part -> holder(context, part).isPreemptible());
        if (parts.isEmpty() || !StoredOutputs.isPossible(step) || !isWanted) {
            StepDecisions.advance(context, step);
            return;
        }
        parts.stream()
                .filter(part -> hasFailedTooOften(context, step, part))
                .findFirst()
                .ifPresentOrElse(
                        part -> stopWaiting(context, step, part, ""),
                        () -> context.emit(new Event.ResultAwaited(step.id())));
    }

    /** A step waits longer for a preemptible worker, whose loss is likely. */
    private static boolean hasFailedTooOften(CommandContext context, Step step, Attempt part) {
        return part.uploadFailures() >= Limits.UPLOAD_FAILURES
                || (!holder(context, part).isPreemptible()
                        && part.uploadFailures() >= step.job().spec().options().failureBudget());
    }

    /**
     * The wait must end, because the job's own files may be what fills the storage, and only the next step deletes
     * them.
     *
     * <p>Without a bound:
     *
     * <ol>
     *   <li>The job's earlier stored outputs fill the storage, so an upload fails.
     *   <li>The step waits for the upload, so the planner of the next step never runs and never deletes them.
     * </ol>
     */
    private static void stopWaiting(CommandContext context, Step step, Attempt output, String error) {
        context.emit(new Event.CheckpointAbandoned(step.job().id(), output.id(), error));
        StepDecisions.advance(context, step);
    }

    private static WorkerProfile holder(CommandContext context, Attempt part) {
        return context.state().worker(part.worker().worker()).orElseThrow().profile();
    }
}
