package dev.jangada.core.event;

import dev.jangada.api.Priority;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.AttemptResult;
import dev.jangada.core.command.AttemptStatistics;
import dev.jangada.core.command.ClusterEvent;
import dev.jangada.core.command.Failure;
import dev.jangada.core.command.JobSpec;
import dev.jangada.core.command.NextStep;
import dev.jangada.core.command.PlanSummary;
import dev.jangada.core.command.PoisonRecord;
import dev.jangada.core.command.ResumeRequest;
import dev.jangada.core.command.ShuffleSize;
import dev.jangada.core.command.WorkerProfile;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.value.Checkpoint;
import dev.jangada.core.value.FailureCause;
import dev.jangada.core.value.Incarnation;
import dev.jangada.core.value.ReduceLayout;
import dev.jangada.core.value.StepSpec;
import java.util.List;
import java.util.Optional;

/**
 * A change to the cluster state. Deciding a command produces events, and applying them is the only way to change the
 * state. Unlike a command, an event cannot be refused.
 */
public sealed interface Event {
    /** Calls the visitor method for this event type. */
    void accept(Visitor visitor);

    /** A new leader is ready. */
    record TermBegan(String leader, long outageMillis) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.termBegan(this);
        }
    }

    /** The log format was raised. */
    record FormatRaised(int format) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.formatRaised(this);
        }
    }

    /** A new {@link Incarnation} began. Jobs submitted from now on belong to it. */
    record IncarnationBegan(String name) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.incarnationBegan(this);
        }
    }

    /** A job was created, with its first step. */
    record JobSubmitted(JobId job, String token, JobSpec spec) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.jobSubmitted(this);
        }
    }

    /**
     * A job changed its state.
     *
     * @param failureCause the cause, if the job starts to fail or is being cancelled
     */
    record JobStateChanged(JobId job, JobState to, Optional<FailureCause> failureCause) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.jobStateChanged(this);
        }
    }

    /** An event in the suspension or resumption of a job. */
    sealed interface OfSuspension extends Event {

        JobId job();

        @Override
        default void accept(Visitor visitor) {
            visitor.suspensionChanged(this);
        }
    }

    /** A job was held after {@code failure}, or paused if there is none. */
    record JobSuspended(JobId job, Optional<FailureCause> failure) implements OfSuspension {}

    /** A ready CHECK task was added for a request to resume a job. */
    record CheckQueued(JobId job, ResumeRequest request) implements OfSuspension {}

    /** The pending request to resume a job was refused. The job stays suspended. */
    record ResumeRefused(JobId job, String reason) implements OfSuspension {}

    /** The pending request was a dry run. The job stays suspended. {@code kept} describes what it would keep. */
    record ResumePreviewed(JobId job, String kept) implements OfSuspension {}

    /** The pending request passed its check. The job's spec changes, and its unfinished tasks get new budgets. */
    record JobRevised(JobId job, Blob inputs) implements OfSuspension {}

    /** The results of all but the first {@code keptSteps} steps were discarded by a resume. */
    record StepsDiscarded(JobId job, int keptSteps) implements OfSuspension {}

    /** A job runs again. {@code kept} describes the results that it keeps, and those that it computes again. */
    record JobResumed(JobId job, String token, String kept) implements OfSuspension {}

    /** The details of a finished job were dropped. */
    record JobSummarized(JobId job) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.jobSummarized(this);
        }
    }

    /** A job got a different priority. */
    record PriorityChanged(JobId job, Priority priority) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.priorityChanged(this);
        }
    }

    /** A finished job was removed from the state. */
    record JobForgotten(JobId job) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.jobForgotten(this);
        }
    }

    /** A PLAN attempt added splits to its step. */
    record SplitsAdded(AttemptId attempt, int firstIndex, List<Blob> splits) implements Event {
        public SplitsAdded {
            splits = List.copyOf(splits);
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.splitsAdded(this);
        }
    }

    /**
     * A step's plan was committed. Its maps are ready, and its reduces are blocked. The plan of the first step also
     * creates the job's PUBLISH task.
     *
     * @param next the step that follows, if any
     */
    record StepPlanned(StepId step, PlanSummary plan, Optional<NextStep> next) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.stepPlanned(this);
        }
    }

    /** All blocked tasks of a stage became ready. */
    record StageReady(StepId step, TaskKind stage) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.stageReady(this);
        }
    }

    /** All maps of a step are committed for the first time, and their measured size determines the reduce tasks. */
    record ReducesSized(StepId step, ShuffleSize input, ReduceLayout layout) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.reducesSized(this);
        }
    }

    /** All ready tasks of a stage became blocked. */
    record StageBlocked(StepId step, TaskKind stage) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.stageBlocked(this);
        }
    }

    /** All tasks of a job that are neither committed nor failed were dropped. */
    record TasksDropped(JobId job) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.tasksDropped(this);
        }
    }

    /** A ready ABORT task was added to a job. */
    record CleanupQueued(JobId job) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.cleanupQueued(this);
        }
    }

    /**
     * A job's staged files will not be removed, because its ABORT task failed permanently or the job was ended by
     * force.
     */
    record CleanupSkipped(JobId job, String reason) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.cleanupSkipped(this);
        }
    }

    /**
     * A new attempt was assigned to a worker.
     *
     * @param isSpeculative whether the task already has a live attempt
     */
    record AttemptAssigned(AttemptId attempt, WorkerRef worker, String reason, boolean isSpeculative) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptAssigned(this);
        }
    }

    /** An attempt started running. */
    record AttemptStarted(AttemptId attempt) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptStarted(this);
        }
    }

    /** An attempt got the right to commit. It holds the right until it ends. */
    record CommitGranted(AttemptId attempt, WorkerRef worker) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.commitGranted(this);
        }
    }

    /** An attempt committed its task. */
    record AttemptCommitted(AttemptId attempt, AttemptResult result, AttemptStatistics statistics) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptCommitted(this);
        }
    }

    /** An attempt failed. A fetch failure counts against the loss budget, any other against the failure budget. */
    record AttemptFailed(AttemptId attempt, Failure failure) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptFailed(this);
        }
    }

    /** An attempt was lost with its worker. It counts against the loss budget. */
    record AttemptLost(AttemptId attempt, String reason, String logTail) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptLost(this);
        }
    }

    /** An attempt was stopped or released. */
    record AttemptStopped(AttemptId attempt, StopCause cause, String reason) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptStopped(this);
        }
    }

    /** A task without a live attempt became READY or BLOCKED, to be run again. */
    record TaskRequeued(TaskId task, TaskState to, RetryReason reason) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.taskRequeued(this);
        }
    }

    /** A task exhausted a budget or failed permanently. */
    record TaskFailed(TaskId task) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.taskFailed(this);
        }
    }

    /** Committed map outputs were lost. Their tasks become ready, and the loss counts against their loss budgets. */
    record MapOutputsLost(StepId step, WorkerRef holder, List<Integer> maps, String cause) implements Event {
        public MapOutputsLost {
            maps = List.copyOf(maps);
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.mapOutputsLost(this);
        }
    }

    /**
     * Committed reduce outputs for the next step were lost. Their tasks become ready, and the loss counts against their
     * loss budgets.
     */
    record ReduceOutputsLost(StepId step, WorkerRef holder, List<Integer> reduces, String cause) implements Event {
        public ReduceOutputsLost {
            reduces = List.copyOf(reduces);
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.reduceOutputsLost(this);
        }
    }

    /** The next step of a job was created, with a ready PLAN task. It replaces a step that was discarded. */
    record StepBegan(StepSpec step) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.stepBegan(this);
        }
    }

    /** A step ended. It has no live attempts, and its unfinished tasks are dropped. */
    record StepEnded(StepId step, StepState state) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.stepEnded(this);
        }
    }

    /** A job was rolled back to its checkpoint or its beginning, because a needed result was lost. */
    record StepsUndone(JobId job, String cause) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.stepsUndone(this);
        }
    }

    /** A committed attempt's output is in the job's storage, and no longer depends on its worker. */
    record OutputStored(AttemptId output) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.outputStored(this);
        }
    }

    /** An output could not be stored. {@code failures} is its new count of failed uploads. */
    record UploadFailed(AttemptId output, int failures, String cause) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.uploadFailed(this);
        }
    }

    /** All tasks of a step are committed, and the step waits until its result is stored or a suspected worker returns. */
    record ResultAwaited(StepId step) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.resultAwaited(this);
        }
    }

    /** A checkpoint was completed and replaces the previous one. */
    record CheckpointWritten(JobId job, Checkpoint checkpoint) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.checkpointWritten(this);
        }
    }

    /** A checkpoint could not be written. The previous one remains valid. */
    record CheckpointAbandoned(JobId job, String reason) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.checkpointAbandoned(this);
        }
    }

    /** A job's checkpoint could not be read and was discarded. */
    record CheckpointLost(JobId job) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.checkpointLost(this);
        }
    }

    /**
     * A step's result is no longer needed, so workers may delete it. The step is removed too, unless it is
     * the first.
     */
    record ResultReleased(StepId step) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.resultReleased(this);
        }
    }

    /** An attempt on {@code reader} could not reach {@code holder}, which stores outputs that the step reads. */
    record HolderUnreachable(StepId step, WorkerRef reader, WorkerRef holder) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.holderUnreachable(this);
        }
    }

    /** An attempt was lost with its executor and may have caused the crash. It counts against the loss budget. */
    record AttemptSuspected(AttemptId attempt, Failure failure) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptSuspected(this);
        }
    }

    /**
     * Future attempts of a task will skip a record.
     *
     * @param forgiven the number of failures on that record that no longer count
     */
    record RecordSkipped(TaskId task, PoisonRecord record, int forgiven) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.recordSkipped(this);
        }
    }

    /** A committed reduce attempt was invalidated, because it read a nondeterministic map output that is now lost. */
    record ReduceVoided(AttemptId attempt) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.reduceVoided(this);
        }
    }

    /** A worker process became active in a new epoch. */
    record WorkerRegistered(WorkerRef worker, String incarnation, WorkerProfile profile) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerRegistered(this);
        }
    }

    /** A registered worker process reported a different profile. */
    record WorkerProfileChanged(WorkerId worker, WorkerProfile profile) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerProfileChanged(this);
        }
    }

    /** A worker started draining and gets no new attempts. */
    record WorkerDraining(WorkerId worker) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerDraining(this);
        }
    }

    /** A worker became active again in its existing epoch. */
    record WorkerResumed(WorkerId worker) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerResumed(this);
        }
    }

    /** Time has passed. From {@code sinceMillis} on, the date is the log time plus {@code dateOffsetMillis}. */
    record TimeRecorded(long dateOffsetMillis, long sinceMillis) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.timeRecorded(this);
        }
    }

    /** Certificates of a subject were revoked. */
    record Revoked(String subject, long issuedBeforeMillis) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.revoked(this);
        }
    }

    /** An entry was added to the journal. */
    record EventRecorded(ClusterEvent event) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.eventRecorded(this);
        }
    }

    /** A worker's lease expired, or its process restarted. It gets no attempts, and its outputs are kept. */
    record WorkerSuspected(WorkerRef worker, String reason) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerSuspected(this);
        }
    }

    /** A suspected worker became active again in its epoch, as the same process or as a new one. */
    record WorkerReturned(WorkerRef worker, String incarnation, WorkerProfile profile) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerReturned(this);
        }
    }

    /** An event that lets a job use the outputs of a worker that it has stopped waiting for. */
    sealed interface OfRecovery extends Event {
        /** Returns the job. */
        JobId job();

        @Override
        default void accept(Visitor visitor) {
            visitor.recoveryChanged(this);
        }
    }

    /**
     * Outputs of the current step that were given up count as committed again. The other outputs that were given up on
     * {@code holder} are lost for good.
     */
    record OutputsRestored(JobId job, WorkerRef holder, List<AttemptId> outputs) implements OfRecovery {
        public OutputsRestored {
            outputs = List.copyOf(outputs);
        }
    }

    /** A job is about to roll back, and keeps a copy of its current step and of the results that this step reads. */
    record UndoneStepsKept(JobId job) implements OfRecovery {}

    /** A job can no longer roll forward, so workers may delete the files of {@code steps}. */
    record UndoneStepsReleased(JobId job, List<StepId> steps) implements OfRecovery {
        public UndoneStepsReleased {
            steps = List.copyOf(steps);
        }
    }

    /** A job continues with the step that it left in a rollback, because {@code holder} has returned. */
    record RolledForward(JobId job, StepId step, WorkerRef holder) implements OfRecovery {}

    /** A worker was fenced. Its attempts and outputs of this epoch are invalid. */
    record WorkerFenced(WorkerRef worker, String reason, boolean wasSuspected) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerFenced(this);
        }
    }

    /** A worker was retired. */
    record WorkerRetired(WorkerId worker) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerRetired(this);
        }
    }

    /** A fenced or retired worker was removed from the state. Its epochs are never reused. */
    record WorkerForgotten(WorkerRef worker) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerForgotten(this);
        }
    }

    /** Has one method for each event type, so that the compiler finds every place that must handle a new event. */
    interface Visitor {
        void termBegan(TermBegan event);

        void formatRaised(FormatRaised event);

        void incarnationBegan(IncarnationBegan event);

        void jobSubmitted(JobSubmitted event);

        void jobStateChanged(JobStateChanged event);

        void suspensionChanged(OfSuspension event);

        void jobSummarized(JobSummarized event);

        void priorityChanged(PriorityChanged event);

        void jobForgotten(JobForgotten event);

        void splitsAdded(SplitsAdded event);

        void stepPlanned(StepPlanned event);

        void stageReady(StageReady event);

        void reducesSized(ReducesSized event);

        void stageBlocked(StageBlocked event);

        void tasksDropped(TasksDropped event);

        void cleanupQueued(CleanupQueued event);

        void cleanupSkipped(CleanupSkipped event);

        void attemptAssigned(AttemptAssigned event);

        void attemptStarted(AttemptStarted event);

        void commitGranted(CommitGranted event);

        void attemptCommitted(AttemptCommitted event);

        void attemptFailed(AttemptFailed event);

        void attemptLost(AttemptLost event);

        void attemptStopped(AttemptStopped event);

        void taskRequeued(TaskRequeued event);

        void taskFailed(TaskFailed event);

        void mapOutputsLost(MapOutputsLost event);

        void reduceOutputsLost(ReduceOutputsLost event);

        void stepBegan(StepBegan event);

        void stepEnded(StepEnded event);

        void stepsUndone(StepsUndone event);

        void outputStored(OutputStored event);

        void uploadFailed(UploadFailed event);

        void resultAwaited(ResultAwaited event);

        void checkpointWritten(CheckpointWritten event);

        void checkpointAbandoned(CheckpointAbandoned event);

        void checkpointLost(CheckpointLost event);

        void resultReleased(ResultReleased event);

        void attemptSuspected(AttemptSuspected event);

        void recordSkipped(RecordSkipped event);

        void holderUnreachable(HolderUnreachable event);

        void reduceVoided(ReduceVoided event);

        void workerRegistered(WorkerRegistered event);

        void workerProfileChanged(WorkerProfileChanged event);

        void workerDraining(WorkerDraining event);

        void workerResumed(WorkerResumed event);

        void eventRecorded(EventRecorded event);

        void timeRecorded(TimeRecorded event);

        void revoked(Revoked event);

        void workerSuspected(WorkerSuspected event);

        void workerReturned(WorkerReturned event);

        void recoveryChanged(OfRecovery event);

        void workerFenced(WorkerFenced event);

        void workerRetired(WorkerRetired event);

        void workerForgotten(WorkerForgotten event);
    }
}
