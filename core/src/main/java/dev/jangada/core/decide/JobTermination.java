package dev.jangada.core.decide;

import dev.jangada.core.AttemptResult;
import dev.jangada.core.Failure;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Event;
import dev.jangada.core.state.FailureCause;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.JobState;
import dev.jangada.core.state.Publication;
import dev.jangada.core.state.RetryReason;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.StopCause;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.TaskState;
import java.util.Optional;

/** Decides the consequences of an attempt that ended without a result, and takes down a job that can't succeed. */
final class JobTermination {
    private JobTermination() {}

    /**
     * An attempt of a job that goes on has ended without a result: the task is tried again, or its job fails. While
     * another attempt of the task lives, nothing follows: that one may still bring the result, even if the budget is
     * spent, for a backup must not make a job fail that would succeed without it.
     */
    static void tryAgain(CommandContext turn, Attempt ended, RetryReason why, String reason) {
        if (ended.task().hasLiveAttempt()) {
            return;
        }
        TaskId task = ended.id().task();
        Job job = turn.state().job(task.job()).orElseThrow();
        Optional<FailureCause> spent = Budgets.spent(job, task.kind(), ended, reason);
        if (spent.isPresent()) {
            giveUp(turn, job, task, spent.get());
        } else {
            turn.emit(new Event.TaskRequeued(task, stateToWaitIn(job, task.kind()), why));
        }
    }

    private static TaskState stateToWaitIn(Job job, TaskKind kind) {
        boolean waitsForMaps = kind == TaskKind.REDUCE && !job.isCommitted(TaskKind.MAP);
        return waitsForMaps ? TaskState.BLOCKED : TaskState.READY;
    }

    /** A failed attempt: like {@link #tryAgain}, but for failures that no other attempt can mend. */
    static void tryAgain(CommandContext turn, Attempt failed, Failure failure) {
        TaskId task = failed.id().task();
        Job job = turn.state().job(task.job()).orElseThrow();
        boolean isPermanent = failure.kind() == Failure.Kind.PERMANENT;
        if (failed.task().hasLiveAttempt() && !isPermanent) {
            return;
        }
        Optional<FailureCause> spent = isPermanent
                ? Optional.of(Budgets.verdict(
                        FailureCause.Kind.PERMANENT_FAILURE,
                        failed,
                        failed.task().failures(),
                        failure.message()))
                : Budgets.spent(job, task.kind(), failed, failure.message());
        if (spent.isPresent()) {
            giveUp(turn, job, task, withLog(spent.get(), failure.logTail()));
        } else {
            RetryReason why =
                    failure.kind() == Failure.Kind.FETCH ? RetryReason.FETCH_FAILED : RetryReason.ATTEMPT_FAILED;
            turn.emit(new Event.TaskRequeued(task, stateToWaitIn(job, task.kind()), why));
        }
    }

    private static FailureCause withLog(FailureCause verdict, String logTail) {
        return new FailureCause(
                verdict.kind(), verdict.attempt(), verdict.worker(), verdict.count(), verdict.message(), logTail);
    }

    private static void giveUp(CommandContext turn, Job job, TaskId task, FailureCause verdict) {
        job.task(task).ifPresent(known -> stopLive(turn, known));
        turn.emit(new Event.TaskFailed(task));
        if (task.kind() == TaskKind.ABORT) {
            turn.emit(new Event.CleanupSkipped(job.id(), verdict.sentence()));
            finishUnchecked(turn, job);
        } else if (job.steps().writesCheckpoint()) {
            CheckpointDecisions.abandon(turn, job, verdict);
        } else {
            stop(turn, job, JobState.FAILING, verdict);
        }
    }

    /**
     * Takes a job down: stops all that runs, and has a worker remove what it left, if it may have left anything. Without
     * workers the job waits for one, as any other does. A job of several steps is taken down as a whole, and its first step
     * cleans up.
     */
    static void stop(CommandContext turn, Job step, JobState to, FailureCause verdict) {
        Job job = turn.state().firstStep(step);
        StepDecisions.stopLive(turn, job, to, verdict);
        takeDown(turn, job, to, verdict);
        boolean mayHaveLeft = job.counts().started() > 0 && job.spec().output().isPresent();
        if (mayHaveLeft) {
            turn.emit(new Event.CleanupQueued(job.id()));
        } else {
            finish(turn, job);
        }
    }

    /** Stops all that runs for one step, or for a job that has one. */
    static void takeDown(CommandContext turn, Job job, JobState to, FailureCause verdict) {
        turn.emit(new Event.JobMoved(job.id(), to, Optional.of(verdict)));
        for (Stage stage : job.stages()) {
            stopLive(turn, stage);
        }
        turn.emit(new Event.TasksDropped(job.id()));
    }

    private static void stopLive(CommandContext turn, Stage stage) {
        for (int i = 0; i < stage.size(); i++) {
            if (stage.state(i) == TaskState.RUNNING) {
                stopLive(turn, stage.task(i).orElseThrow());
            }
        }
    }

    private static void stopLive(CommandContext turn, Task task) {
        for (Attempt attempt : task.liveAttempts()) {
            turn.emit(new Event.AttemptStopped(attempt.id(), StopCause.JOB_ENDS, "the job is cancelled or fails"));
        }
    }

    /** Ends a job that is being stopped without waiting for its cleanup. */
    static void skipCleanup(CommandContext turn, Job job, String why) {
        stopLive(turn, job.stage(TaskKind.ABORT).orElseThrow());
        turn.emit(new Event.TasksDropped(job.id()));
        turn.emit(new Event.CleanupSkipped(job.id(), why));
        finishUnchecked(turn, job);
    }

    /** The ABORT task is committed. If it found the output published, the job was stopped too late, and has succeeded. */
    static void cleanedUp(CommandContext turn, Job job, AttemptResult result) {
        if (!(result instanceof AttemptResult.Cleaned cleaned)) {
            finishUnchecked(turn, job);
        } else if (cleaned.isPublished() && Publication.wasAttempted(job)) {
            turn.emit(new Event.JobMoved(job.id(), JobState.SUCCEEDED, Optional.empty()));
        } else {
            finish(turn, job);
        }
    }

    /** Ends a job whose output no worker has checked. If that may be published, the job fails and says so. */
    private static void finishUnchecked(CommandContext turn, Job job) {
        if (turn.format() >= LogFormat.V8 && Publication.wasAttempted(job)) {
            turn.emit(
                    new Event.JobMoved(job.id(), JobState.FAILED, job.verdict().map(FailureCause::withUnknownOutcome)));
        } else {
            finish(turn, job);
        }
    }

    /** A job that was taken down has ended. */
    static void finish(CommandContext turn, Job job) {
        JobState end = job.state() == JobState.CANCELLING ? JobState.CANCELLED : JobState.FAILED;
        turn.emit(new Event.JobMoved(job.id(), end, Optional.empty()));
    }
}
