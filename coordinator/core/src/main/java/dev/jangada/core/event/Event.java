package dev.jangada.core.event;

import dev.jangada.api.Priority;
import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.access.Grant;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.ResumeAnswer;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.cluster.Incarnation;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ReduceLayout;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.plan.StepSpec;
import dev.jangada.core.progress.Checkpoint;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.PoisonRecord;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.retry.RecordedFailure;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.core.summary.TimeUse;
import java.util.List;
import java.util.Optional;

/**
 * A change to the cluster state. Deciding a command produces events, and applying them is the only way to change the
 * state. Unlike a command, an event cannot be refused.
 */
public sealed interface Event {
    /** A new leader is ready. */
    record TermBegan(String leader, long outageMillis) implements Event {}

    /** The log format was raised. */
    record FormatRaised(int format) implements Event {}

    /** The memory quota was changed. */
    record QuotaChanged(long bytes) implements Event {}

    /** A new {@link Incarnation} began. Jobs submitted from now on belong to it. */
    record IncarnationBegan(String name) implements Event {}

    /** A job was created, with its first step. */
    record JobSubmitted(JobId job, String token, JobSpec spec) implements Event {}

    /**
     * A job changed its state.
     *
     * @param failureCause the cause, if the job starts to fail or is being cancelled
     */
    record JobStateChanged(JobId job, JobState to, Optional<FailureCause> failureCause) implements Event {}

    /** An event in the suspension or resumption of a job. */
    sealed interface OfSuspension extends Event {
        JobId job();
    }

    /** A job was held after {@code failure}, or paused if there is none. */
    record JobSuspended(JobId job, Optional<FailureCause> failure) implements OfSuspension {}

    /** A ready CHECK task was added for a request to resume a job. */
    record CheckQueued(JobId job, ResumeRequest request) implements OfSuspension {}

    /** The pending request to resume a job was refused. The job stays suspended. */
    record ResumeRefused(JobId job, ResumeAnswer refusal) implements OfSuspension {}

    /** The pending request was a dry run. The job stays suspended. */
    record ResumePreviewed(JobId job, ResumeAnswer.Accepted plan) implements OfSuspension {}

    /** The pending request passed its check. The job's spec changes, and its unfinished tasks get new budgets. */
    record JobRevised(JobId job, Blob inputs, List<Resources> needs) implements OfSuspension {}

    /** A resume has voided the reduce tasks of the current step, so the size of their result is measured again. */
    record ResultSizeForgotten(JobId job) implements OfSuspension {}

    /** The job's new program continues in another way after the current step. */
    record NextStepReplaced(JobId job, Optional<NextStep> next) implements OfSuspension {}

    /** The results of all but the first {@code keptSteps} steps were discarded by a resume. */
    record StepsDiscarded(JobId job, int keptSteps) implements OfSuspension {}

    /** A job runs again. */
    record JobResumed(JobId job, String token, ResumeAnswer.Accepted plan) implements OfSuspension {}

    /** The details of a finished job were dropped. */
    record JobSummarized(JobId job) implements Event {}

    /** The leader has measured a job whose details are about to be dropped. */
    record TimeUseMeasured(JobId job, TimeUse timeUse) implements Event {}

    /** A committed attempt has spent time in these lines of its job's code. */
    record LinesSampled(JobId job, List<SlowLine> lines) implements Event {}

    /** A job got a different priority. */
    record PriorityChanged(JobId job, Priority priority) implements Event {}

    /** A finished job was removed from the state. */
    record JobForgotten(JobId job) implements Event {}

    /** A PLAN attempt added splits to its step. */
    record SplitsAdded(AttemptId attempt, int firstIndex, List<Blob> splits) implements Event {
        public SplitsAdded {
            splits = List.copyOf(splits);
        }
    }

    /**
     * A step's plan was committed. Its maps are ready, and its reduces are blocked. The plan of the first step also
     * creates the job's PUBLISH task.
     *
     * @param next the step that follows, if any
     */
    record StepPlanned(StepId step, PlanSummary plan, Optional<NextStep> next) implements Event {}

    /** All blocked tasks of a stage became ready. */
    record StageReady(StepId step, TaskKind stage) implements Event {}

    /** All maps of a step are committed for the first time, and their measured size determines the reduce tasks. */
    record ReducesSized(StepId step, ShuffleSize input, ReduceLayout layout) implements Event {}

    /** All ready tasks of a stage became blocked. */
    record StageBlocked(StepId step, TaskKind stage) implements Event {}

    /** All tasks of a job that are neither committed nor failed were dropped. */
    record TasksDropped(JobId job) implements Event {}

    /** A ready ABORT task was added to a job. */
    record CleanupQueued(JobId job) implements Event {}

    /**
     * A job's staged files will not be removed, because its ABORT task failed permanently or the job was ended by
     * force.
     */
    record CleanupSkipped(JobId job, FailureCause cause) implements Event {}

    /**
     * A new attempt was assigned to a worker.
     *
     * @param isSpeculative whether the task already has a live attempt
     */
    record AttemptAssigned(AttemptId attempt, WorkerRef worker, AssignmentReason reason, boolean isSpeculative)
            implements Event {}

    /** An attempt started running. */
    record AttemptStarted(AttemptId attempt) implements Event {}

    /** An attempt got the right to commit. It holds the right until it ends. */
    record CommitGranted(AttemptId attempt, WorkerRef worker) implements Event {}

    /** An attempt committed its task. */
    record AttemptCommitted(AttemptId attempt, AttemptResult result, AttemptStatistics statistics) implements Event {}

    /** An attempt failed. A fetch failure counts against the loss budget, any other against the failure budget. */
    record AttemptFailed(AttemptId attempt, RecordedFailure failure) implements Event {}

    /**
     * An attempt was lost with its worker. It counts against the loss budget.
     *
     * @param countsDeath whether its task may have killed the worker
     */
    record AttemptLost(AttemptId attempt, Cause cause, String logTail, boolean countsDeath) implements Event {}

    /** A worker whose loss was counted against a task has turned out to be alive. */
    record DeathRetracted(TaskId task) implements Event {}

    /** An attempt was stopped or released. */
    record AttemptStopped(AttemptId attempt, StopCause kind, Cause cause) implements Event {}

    /** A task without a live attempt became READY or BLOCKED, to be run again. */
    record TaskRequeued(TaskId task, TaskState to, RetryReason reason) implements Event {}

    /** A task exhausted a budget or failed permanently. */
    record TaskFailed(TaskId task) implements Event {}

    /** Committed map outputs were lost. Their tasks become ready, and the loss counts against their loss budgets. */
    record MapOutputsLost(StepId step, WorkerRef holder, List<Integer> maps, Cause cause) implements Event {
        public MapOutputsLost {
            maps = List.copyOf(maps);
        }
    }

    /**
     * Committed reduce outputs for the next step were lost. Their tasks become ready, and the loss counts against their
     * loss budgets.
     */
    record ReduceOutputsLost(StepId step, WorkerRef holder, List<Integer> reduces, Cause cause) implements Event {
        public ReduceOutputsLost {
            reduces = List.copyOf(reduces);
        }
    }

    /** The next step of a job was created, with a ready PLAN task. It replaces a step that was discarded. */
    record StepBegan(StepSpec step) implements Event {}

    /** A step ended. It has no live attempts, and its unfinished tasks are dropped. */
    record StepEnded(StepId step, StepState state) implements Event {}

    /** A job was rolled back to its checkpoint or its beginning, because a needed result was lost. */
    record StepsUndone(JobId job, Cause cause) implements Event {}

    /** A committed attempt's output is in the job's storage, and no longer depends on its worker. */
    record OutputStored(AttemptId output) implements Event {}

    /** An output could not be stored. {@code failures} is its new count of failed uploads. */
    record UploadFailed(AttemptId output, int failures, String error) implements Event {}

    /**
     * All tasks of a step are committed, and the step waits until its result is stored or a suspected worker returns.
     */
    record ResultAwaited(StepId step) implements Event {}

    /** A checkpoint was completed and replaces the previous one. */
    record CheckpointWritten(JobId job, Checkpoint checkpoint) implements Event {}

    /**
     * A checkpoint could not be written, because {@code output} could not be stored. The previous one remains valid.
     */
    record CheckpointAbandoned(JobId job, AttemptId output, String error) implements Event {}

    /** A job's checkpoint could not be read and was discarded. */
    record CheckpointLost(JobId job) implements Event {}

    /**
     * A step's result is no longer needed, so workers may delete it. The step is removed too, unless it is
     * the first.
     */
    record ResultReleased(StepId step) implements Event {}

    /** An attempt on {@code reader} could not reach {@code holder}, which stores outputs that the step reads. */
    record HolderUnreachable(StepId step, WorkerRef reader, WorkerRef holder) implements Event {}

    /** An attempt was lost with its executor and may have caused the crash. It counts against the loss budget. */
    record AttemptSuspected(AttemptId attempt, RecordedFailure failure) implements Event {}

    /**
     * Future attempts of a task will skip a record.
     *
     * @param forgiven the number of failures on that record that no longer count
     */
    record RecordSkipped(TaskId task, PoisonRecord record, int forgiven) implements Event {}

    /** A committed reduce attempt was invalidated, because it read a nondeterministic map output that is now lost. */
    record ReduceVoided(AttemptId attempt) implements Event {}

    /** A worker process became active in a new epoch. */
    record WorkerRegistered(WorkerRef worker, String incarnation, WorkerProfile profile) implements Event {}

    /** A registered worker process reported a different profile. */
    record WorkerProfileChanged(WorkerId worker, WorkerProfile profile) implements Event {}

    /** A worker started draining and gets no new attempts. */
    record WorkerDraining(WorkerId worker, String user) implements Event {}

    /** A worker became active again in its existing epoch. */
    record WorkerResumed(WorkerId worker) implements Event {}

    /** Time has passed. From {@code sinceMillis} on, the date is the log time plus {@code dateOffsetMillis}. */
    record TimeRecorded(long dateOffsetMillis, long sinceMillis) implements Event {}

    /** Certificates of a subject were revoked. */
    record Revoked(String subject, long issuedBeforeMillis) implements Event {}

    /** A right was given or taken away. */
    record AccessChanged(String operator, Grant grant, boolean isGiven) implements Event {}

    /** An entry was added to the journal. */
    record EventRecorded(Observation observation) implements Event {}

    /** A worker's lease expired, or its process restarted. It gets no attempts, and its outputs are kept. */
    record WorkerSuspected(WorkerRef worker, WorkerLoss reason) implements Event {}

    /** A suspected worker became active again in its epoch, as the same process or as a new one. */
    record WorkerReturned(WorkerRef worker, String incarnation, WorkerProfile profile) implements Event {}

    /** An event that lets a job use the outputs of a worker that it has stopped waiting for. */
    sealed interface OfRecovery extends Event {
        /** Returns the job. */
        JobId job();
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
    record WorkerFenced(WorkerRef worker, WorkerLoss reason, boolean wasSuspected) implements Event {}

    /** A worker was retired. */
    record WorkerRetired(WorkerId worker) implements Event {}

    /** A fenced or retired worker was removed from the state. Its epochs are never reused. */
    record WorkerForgotten(WorkerRef worker) implements Event {}
}
