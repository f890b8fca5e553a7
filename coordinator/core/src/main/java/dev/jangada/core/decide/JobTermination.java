package dev.jangada.core.decide;

import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.ResumeAnswer;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.Failure;
import dev.jangada.core.retry.DeathCount;
import dev.jangada.core.retry.RecordedFailure;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.PublicationStatus;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Task;
import java.util.Optional;

/** Retries or fails a task after an unsuccessful attempt, and stops and cleans up jobs that cannot succeed. */
final class JobTermination {
    private JobTermination() {}

    /**
     * Requeues the task of an unsuccessful attempt, or fails its job if a budget is exhausted.
     *
     * <p>Does nothing while the task has another live attempt, even if the budget is exhausted. That attempt may still
     * succeed, and speculation must not fail a job that would succeed without it.
     */
    static void retryOrFail(CommandContext context, Attempt ended, RetryReason why, Cause cause) {
        if (ended.task().hasLiveAttempt()) {
            return;
        }
        TaskId task = ended.id().task();
        Job job = context.job(task);
        Optional<FailureCause> spent = RetryBudgets.checkExhausted(job, task.kind(), ended, cause);
        if (spent.isPresent()) {
            failTask(context, job, task, spent.get());
        } else {
            context.emit(new Event.TaskRequeued(task, stateToWaitIn(job, task.kind()), why));
        }
    }

    static TaskState stateToWaitIn(Job job, TaskKind kind) {
        boolean waitsForMaps = kind == TaskKind.REDUCE && !job.currentStep().isCommitted(TaskKind.MAP);
        return waitsForMaps ? TaskState.BLOCKED : TaskState.READY;
    }

    /** Handles a failed attempt in the same way, except that a permanent failure fails the job immediately. */
    static void retryOrFail(CommandContext context, Attempt failed, RecordedFailure failure) {
        TaskId task = failed.id().task();
        Job job = context.job(task);
        DeathCount count = job.deaths(task);
        if (count.killsWorkers() && failure.kind() == Failure.Kind.PERMANENT) {
            FailureCause cause =
                    RetryBudgets.failureCause(StopReason.Limit.KILLED_WORKERS, failed, count.deaths(), failure.cause());
            failTask(context, job, task, cause);
            return;
        }
        boolean isPermanent = failure.kind() == Failure.Kind.PERMANENT
                || (failure.kind() == Failure.Kind.UNSHARED && isUnsharedEverywhere(context, job, failed.task()));
        if (failed.task().hasLiveAttempt() && !isPermanent) {
            return;
        }
        Optional<FailureCause> spent = isPermanent
                ? Optional.of(RetryBudgets.failureCause(
                        StopReason.Limit.PERMANENT_FAILURE,
                        failed,
                        failed.task().failures(),
                        failure.cause()))
                : RetryBudgets.checkExhausted(job, task.kind(), failed, failure.cause());
        if (spent.isPresent()) {
            failTask(context, job, task, withDetails(spent.get(), failure));
        } else {
            RetryReason why =
                    failure.kind() == Failure.Kind.FETCH ? RetryReason.FETCH_FAILED : RetryReason.ATTEMPT_FAILED;
            context.emit(new Event.TaskRequeued(task, stateToWaitIn(job, task.kind()), why));
        }
    }

    /** Holds the job of a failed attempt without a retry. */
    static void hold(CommandContext context, Attempt failed, RecordedFailure failure) {
        FailureCause cause = RetryBudgets.failureCause(
                StopReason.Limit.PERMANENT_FAILURE, failed, failed.task().failures(), failure.cause());
        SuspensionDecisions.suspend(context, context.job(failed.id().task()), Optional.of(withDetails(cause, failure)));
    }

    /**
     * Returns whether no worker is left that may see the files of a task. A silent worker may still return. The task
     * gets as many tries as after other errors, because a file server may be down briefly for all workers.
     */
    private static boolean isUnsharedEverywhere(CommandContext context, Job job, Task task) {
        return !task.hasLiveAttempt()
                && task.losses() >= RetryBudgets.failureBudget(job, task.kind())
                && context.state().workers().stream()
                        .filter(worker -> worker.state() != WorkerState.GONE && worker.state() != WorkerState.DRAINING)
                        .allMatch(worker -> task.attempts().stream()
                                .anyMatch(attempt -> attempt.worker().equals(worker.ref())
                                        && attempt.failure().equals(Optional.of(Failure.Kind.UNSHARED))));
    }

    private static FailureCause withDetails(FailureCause failureCause, RecordedFailure failure) {
        return new FailureCause(
                failureCause.reason(),
                false,
                Optional.of(new FailureCause.Evidence(failure.logTail(), failure.exception())));
    }

    private static void failTask(CommandContext context, Job job, TaskId task, FailureCause failureCause) {
        if (task.kind() != TaskKind.CHECK && SuspensionDecisions.holdsAfterFailure(context, job)) {
            SuspensionDecisions.suspend(context, job, Optional.of(failureCause));
            return;
        }
        job.task(task).ifPresent(known -> stopLive(context, known));
        context.emit(new Event.TaskFailed(task));
        if (task.kind() == TaskKind.ABORT) {
            context.emit(new Event.CleanupSkipped(job.id(), failureCause.brief()));
            finishUnchecked(context, job);
        } else if (task.kind() == TaskKind.CHECK) {
            ResumeDecisions.refuse(
                    context,
                    job,
                    new ResumeAnswer.CheckFailed(
                            failureCause.task().orElseThrow().cause()));

        } else {
            stop(context, job, JobState.FAILING, failureCause);
        }
    }

    /**
     * Stops the attempts and the current step of a job. If the job may have staged files, it queues an ABORT task to
     * remove them. A runtime job may have staged files even if it has no output. Like any task, the ABORT task waits
     * until a worker is available.
     *
     * <p>Unfinished tasks become DROPPED. If they were FAILED, nothing would tell which task caused the failure.
     */
    static void stop(CommandContext context, Job job, JobState to, FailureCause failureCause) {
        RecoveryDecisions.releaseUndone(context, job);
        context.emit(new Event.JobStateChanged(job.id(), to, Optional.of(failureCause)));
        job.stages().forEach(stage -> stopLive(context, stage));
        context.emit(new Event.TasksDropped(job.id()));
        Step step = job.currentStep();
        if (step.state().isWorking()) {
            context.emit(
                    new Event.StepEnded(step.id(), to == JobState.FAILING ? StepState.FAILED : StepState.CANCELLED));
            StepDecisions.releaseReads(context, step);
        }
        boolean mayHaveLeft = job.counts().started() > 0
                && (job.spec().output().isPresent() || job.spec().isRuntimeJob());
        if (mayHaveLeft) {
            context.emit(new Event.CleanupQueued(job.id()));
        } else {
            finish(context, job);
        }
    }

    /** Stops all attempts of a job without charging a budget. Their tasks can run again. */
    static void requeueRunning(CommandContext context, Job job, StopCause kind, RetryReason why, Cause cause) {
        for (Stage stage : job.stages()) {
            for (int i = 0; i < stage.size(); i++) {
                if (stage.state(i) == TaskState.RUNNING) {
                    for (Attempt attempt : stage.task(i).orElseThrow().liveAttempts()) {
                        context.emit(new Event.AttemptStopped(attempt.id(), kind, cause));
                    }
                    context.emit(new Event.TaskRequeued(stage.id(i), stateToWaitIn(job, stage.kind()), why));
                }
            }
        }
    }

    /** Stops the attempts of a running step, and ends it so that another step can take its place. */
    static void discard(CommandContext context, Step step) {
        step.stages().forEach(stage -> stopLive(context, stage));
        context.emit(new Event.StepEnded(step.id(), StepState.DISCARDED));
    }

    private static void stopLive(CommandContext context, Stage stage) {
        for (int i = 0; i < stage.size(); i++) {
            if (stage.state(i) == TaskState.RUNNING) {
                stopLive(context, stage.task(i).orElseThrow());
            }
        }
    }

    private static void stopLive(CommandContext context, Task task) {
        for (Attempt attempt : task.liveAttempts()) {
            context.emit(new Event.AttemptStopped(attempt.id(), StopCause.JOB_ENDS, new Cause.JobStopped()));
        }
    }

    /** Ends a stopping job without waiting for its cleanup. */
    static void skipCleanup(CommandContext context, Job job, FailureCause why) {
        stopLive(context, job.stage(TaskKind.ABORT).orElseThrow());
        context.emit(new Event.TasksDropped(job.id()));
        context.emit(new Event.CleanupSkipped(job.id(), why));
        finishUnchecked(context, job);
    }

    /**
     * Ends a job whose ABORT task has committed. If the cleanup found the output published, the job was stopped too
     * late and succeeds.
     *
     * <p>Otherwise:
     *
     * <ol>
     *   <li>The publisher renames the output into place, and its worker dies before it reports.
     *   <li>The user cancels the job, which ends as CANCELLED although its output is visible.
     * </ol>
     *
     * <p>The ABORT task first makes publishing impossible, so its answer stays true.
     */
    static void cleanedUp(CommandContext context, Job job, AttemptResult result) {
        if (!(result instanceof AttemptResult.Cleaned cleaned)) {
            finishUnchecked(context, job);
        } else if (cleaned.isPublished() && PublicationStatus.wasAttempted(job)) {
            context.emit(new Event.JobStateChanged(job.id(), JobState.SUCCEEDED, Optional.empty()));
        } else {
            finish(context, job);
        }
    }

    /**
     * Ends a job whose output was not checked by a cleanup. If the output may be published, the job fails with a
     * warning.
     *
     * <p>For example, the publisher renames the output into place and dies, and the user cancels the job by force.
     * Nobody has looked at the output, so CANCELLED would wrongly say that nothing was published.
     */
    private static void finishUnchecked(CommandContext context, Job job) {
        if (PublicationStatus.wasAttempted(job)) {
            context.emit(new Event.JobStateChanged(
                    job.id(), JobState.FAILED, job.failureCause().map(FailureCause::withUnknownOutcome)));
        } else {
            finish(context, job);
        }
    }

    /** Moves a stopping job to CANCELLED or FAILED. */
    static void finish(CommandContext context, Job job) {
        JobState end = job.state() == JobState.CANCELLING ? JobState.CANCELLED : JobState.FAILED;
        context.emit(new Event.JobStateChanged(job.id(), end, Optional.empty()));
    }
}
