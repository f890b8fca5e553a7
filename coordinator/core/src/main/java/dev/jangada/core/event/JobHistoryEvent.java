package dev.jangada.core.event;

import dev.jangada.api.Priority;
import dev.jangada.core.AttemptId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.SuspensionChange;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.progress.FinishedWork;
import dev.jangada.core.report.Failure;
import java.util.List;
import java.util.Optional;

/** An event in a job's history. The errors in it have at most 500 characters. */
public sealed interface JobHistoryEvent {
    /**
     * The job changed its state.
     *
     * @param cause why the job is failing or being cancelled; otherwise empty
     */
    record JobStateChanged(JobState to, Optional<FailureCause> cause) implements JobHistoryEvent {}

    /** The leader changed while the job was live. */
    record LeaderChanged(String leader, long outageMillis) implements JobHistoryEvent {}

    /** A running task got a speculative attempt. */
    record SpeculationStarted(AttemptId attempt, WorkerRef worker, AssignmentReason reason)
            implements JobHistoryEvent {}

    /**
     * An attempt ended without a result.
     *
     * @param state FAILED, LOST or STOPPED
     * @param failure the kind of failure, if there was one
     */
    record AttemptEnded(
            AttemptId attempt, WorkerRef worker, AttemptState state, Optional<Failure.Kind> failure, Cause cause)
            implements JobHistoryEvent {}

    /**
     * Committed map outputs were lost.
     *
     * @param step the step that produced them
     * @param count the number of lost outputs
     * @param maps the indexes of the first 100 of them
     */
    record OutputsLost(StepId step, WorkerRef holder, int count, List<Integer> maps, Cause cause)
            implements JobHistoryEvent {
        public OutputsLost {
            maps = List.copyOf(maps);
        }
    }

    /** The committed output of a reduce task was lost, and the task will run again. */
    record ReduceOutputLost(TaskId task, WorkerRef holder, Cause cause) implements JobHistoryEvent {}

    /** A task will run again, although no output of it was lost. */
    record TaskRequeued(TaskId task, RetryReason reason) implements JobHistoryEvent {}

    /** Future attempts of a task will skip a record on which two attempts failed. */
    record RecordSkipped(TaskId task, String where) implements JobHistoryEvent {}

    /** The job was paused, held or resumed.  */
    record SuspensionChanged(SuspensionChange change) implements JobHistoryEvent {}

    /** The job got a different priority. */
    record PriorityChanged(Priority priority) implements JobHistoryEvent {}

    /** The job's staged files were not removed, because the cleanup failed or the job was cancelled by force. */
    record CleanupSkipped(FailureCause cause) implements JobHistoryEvent {}

    /**
     * The job's next step began.
     *
     * @param done the label of the previous step; empty after a rollback or if unknown
     */
    record StepBegan(StepId step, Optional<StepLabel> done) implements JobHistoryEvent {}

    /**
     * A checkpoint was completed.
     *
     * @param steps the number of steps that it covers
     * @param iteration the loop iteration of the last of those steps; 0 outside a loop
     * @param tookMillis how long writing it delayed the job
     */
    record CheckpointWritten(int steps, int iteration, long tookMillis) implements JobHistoryEvent {}

    /** The hot keys of a join overloaded {@code ranges} reduce tasks, which were replaced by {@code tasks} tasks. */
    record JoinSplit(StepId step, int ranges, int tasks) implements JobHistoryEvent {}

    /**
     * A checkpoint could not be written, because {@code output} could not be stored. The job continued without it.
     *
     * @param error empty if the upload had failed before the step ended
     */
    record CheckpointAbandoned(AttemptId output, String error) implements JobHistoryEvent {}

    /** An output could not be stored. Only the first failure of each output is recorded. */
    record UploadFailed(AttemptId output, WorkerRef worker, String error) implements JobHistoryEvent {}

    /**
     * The extent of a rollback.
     *
     * @param steps the number of steps that remain done; 0 if the job restarts from its beginning
     * @param iteration the loop iteration of the last of those steps; 0 outside a loop
     * @param undoneSteps the number of completed steps that must be rerun
     */
    record Rollback(int steps, int iteration, int undoneSteps) {}

    /**
     * The job was rolled back, because a needed result was lost.
     *
     * @param rollback empty if the job has never started a checkpoint and therefore restarts from its beginning
     * @param discarded the tasks of the undone steps, including the step that was running
     */
    record StepsUndone(Cause cause, Optional<Rollback> rollback, FinishedWork discarded) implements JobHistoryEvent {}

    /**
     * A worker returned with outputs that the job had given up.
     *
     * @param tasks the number of tasks that need not run again; 0 if the job rolled forward
     * @param position the step to which the job rolled forward, as users count steps; 0 if it did not
     */
    record OutputsRestored(WorkerRef holder, int tasks, int position) implements JobHistoryEvent {}
}
