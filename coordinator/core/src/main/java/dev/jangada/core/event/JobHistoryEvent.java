package dev.jangada.core.event;

import dev.jangada.api.Priority;
import dev.jangada.core.AttemptId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Failure;
import dev.jangada.core.command.StepLabel;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import java.util.List;
import java.util.Optional;

/** An event in a job's history, as shown to users. Texts are truncated to 500 characters. */
public sealed interface JobHistoryEvent {
    /**
     * The job changed its state.
     *
     * @param reason why the job is failing or being cancelled; otherwise empty
     */
    record JobStateChanged(JobState to, String reason) implements JobHistoryEvent {}

    /** The leader changed while the job was live. */
    record LeaderChanged(String leader, long outageMillis) implements JobHistoryEvent {}

    /** A running task got a speculative attempt. */
    record SpeculationStarted(AttemptId attempt, WorkerRef worker, String reason) implements JobHistoryEvent {}

    /**
     * An attempt ended without a result.
     *
     * @param state FAILED, LOST or STOPPED
     * @param failure the kind of failure, if there was one
     */
    record AttemptEnded(
            AttemptId attempt, WorkerRef worker, AttemptState state, Optional<Failure.Kind> failure, String reason)
            implements JobHistoryEvent {}

    /**
     * Committed map outputs were lost.
     *
     * @param step the later step that produced them; empty for the first step
     * @param count the number of lost outputs
     * @param maps the indexes of the first 100 of them
     */
    record OutputsLost(StepId step, WorkerRef holder, int count, List<Integer> maps, String cause)
            implements JobHistoryEvent {
        public OutputsLost {
            maps = List.copyOf(maps);
        }
    }

    /** A task will be run again. Lost map outputs are recorded as {@link OutputsLost} instead. */
    record TaskRequeued(TaskId task, RetryReason reason) implements JobHistoryEvent {}

    /** Future attempts of a task will skip a record on which two attempts failed. */
    record RecordSkipped(TaskId task, String where) implements JobHistoryEvent {}

    /** The job was paused, held or resumed. {@code text} continues a sentence that starts with the job. */
    record SuspensionChanged(String text) implements JobHistoryEvent {}

    /** The job got a different priority. */
    record PriorityChanged(Priority priority) implements JobHistoryEvent {}

    /** The job's staged files were not removed. */
    record CleanupSkipped(String reason) implements JobHistoryEvent {}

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

    /** A checkpoint could not be written, and the job continued without it. */
    record CheckpointAbandoned(String reason) implements JobHistoryEvent {}

    /** An output could not be stored. Only the first failure of each output is recorded. */
    record UploadFailed(AttemptId output, WorkerRef worker, String cause) implements JobHistoryEvent {}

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
     */
    record StepsUndone(String cause, Optional<Rollback> rollback) implements JobHistoryEvent {}

    /**
     * A worker returned with outputs that the job had given up.
     *
     * @param tasks the number of tasks that need not run again; 0 if the job rolled forward
     * @param position the step to which the job rolled forward, as users count steps; 0 if it did not
     */
    record OutputsRestored(WorkerRef holder, int tasks, int position) implements JobHistoryEvent {}
}
