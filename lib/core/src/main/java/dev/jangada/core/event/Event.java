package dev.jangada.core.event;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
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
import dev.jangada.core.command.WorkerProfile;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.value.Checkpoint;
import dev.jangada.core.value.FailureCause;
import dev.jangada.core.value.Incarnation;
import dev.jangada.core.value.Step;
import java.util.List;
import java.util.Optional;

/** A fact: what {@link ClusterState#apply} makes of the state. Facts can't be refused. */
public sealed interface Event {
    /** Calls the method of {@code visitor} for this kind of event. */
    void accept(Visitor visitor);

    /** A leader is ready. */
    record TermBegan(String leader, long outageMillis) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.termBegan(this);
        }
    }

    /** The log means something else from now on. */
    record FormatRaised(int format) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.formatRaised(this);
        }
    }

    /** Jobs that are submitted from now on belong to this {@link Incarnation}. */
    record IncarnationBegan(String name) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.incarnationBegan(this);
        }
    }

    /** A job exists, with a PLAN task that is ready. */
    record JobSubmitted(JobId job, String token, JobSpec spec) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.jobSubmitted(this);
        }
    }

    /**
     * A job is in another state.
     *
     * @param failureCause why, if it fails or is cancelled from now on
     */
    record JobStateChanged(JobId job, JobState to, Optional<FailureCause> failureCause) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.jobStateChanged(this);
        }
    }

    /** A job that had ended is dropped. */
    record JobForgotten(JobId job) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.jobForgotten(this);
        }
    }

    /** A PLAN attempt found splits. */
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
     * A job has map, reduce and publish tasks: maps ready, the others blocked.
     *
     * @param next where it goes on after these, if it does
     */
    record JobPlanned(JobId job, PlanSummary plan, Optional<NextStep> next) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.jobPlanned(this);
        }
    }

    /** Every blocked task of a stage is ready. */
    record StageReady(JobId job, TaskKind stage) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.stageReady(this);
        }
    }

    /** Every ready task of a stage is blocked. */
    record StageBlocked(JobId job, TaskKind stage) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.stageBlocked(this);
        }
    }

    /** Every task of a job that is not committed or failed is dropped. */
    record TasksDropped(JobId job) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.tasksDropped(this);
        }
    }

    /** A job has an ABORT task, and it is ready. */
    record CleanupQueued(JobId job) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.cleanupQueued(this);
        }
    }

    /** Records that the files at a job's output are not removed, because its ABORT task has failed for good. */
    record CleanupSkipped(JobId job, String reason) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.cleanupSkipped(this);
        }
    }

    /**
     * A task runs: a worker is to try it.
     *
     * @param isSpeculative whether another attempt of the task is live already
     */
    record AttemptAssigned(AttemptId attempt, WorkerRef worker, String reason, boolean isSpeculative) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptAssigned(this);
        }
    }

    /** A worker runs an attempt. */
    record AttemptStarted(AttemptId attempt) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptStarted(this);
        }
    }

    /** An attempt won its task. */
    record AttemptCommitted(AttemptId attempt, AttemptResult result, AttemptStatistics statistics) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptCommitted(this);
        }
    }

    /** An attempt failed; it spends the failure budget, or the loss budget for a failed fetch. */
    record AttemptFailed(AttemptId attempt, Failure failure) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptFailed(this);
        }
    }

    /** An attempt died with its worker; it spends the loss budget. */
    record AttemptLost(AttemptId attempt, String reason, String logTail) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptLost(this);
        }
    }

    /** An attempt is not wanted any more. */
    record AttemptStopped(AttemptId attempt, StopCause cause, String reason) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptStopped(this);
        }
    }

    /** A task without a live attempt waits for another one, READY or BLOCKED. */
    record TaskRequeued(TaskId task, TaskState to, RetryReason reason) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.taskRequeued(this);
        }
    }

    /** A task has spent its budget. */
    record TaskFailed(TaskId task) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.taskFailed(this);
        }
    }

    /** Committed map outputs are gone, and their tasks are ready again; it spends their loss budget. */
    record MapOutputsLost(JobId job, WorkerRef holder, List<Integer> maps, String cause) implements Event {
        public MapOutputsLost {
            maps = List.copyOf(maps);
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.mapOutputsLost(this);
        }
    }

    /** Committed reduces have lost what they left to the next step, and are ready again; it spends their loss budget. */
    record ReduceOutputsLost(JobId job, WorkerRef holder, List<Integer> reduces, String cause) implements Event {
        public ReduceOutputsLost {
            reduces = List.copyOf(reduces);
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.reduceOutputsLost(this);
        }
    }

    /** A later step of a job exists, with a PLAN task that is ready unless it writes a checkpoint. */
    record StepBegan(Step step) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.stepBegan(this);
        }
    }

    /** What the steps of a job have done since its checkpoint, or its beginning, counts no more: a result that was needed is lost. */
    record StepsUndone(JobId job, String cause) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.stepsUndone(this);
        }
    }

    /** A checkpoint is complete, and replaces the one before. */
    record CheckpointWritten(JobId job, Checkpoint checkpoint) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.checkpointWritten(this);
        }
    }

    /** A checkpoint could not be written; the one before stays. */
    record CheckpointAbandoned(JobId job, String reason) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.checkpointAbandoned(this);
        }
    }

    /** The checkpoint of a job can't be read: the job has none any more. */
    record CheckpointLost(JobId job) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.checkpointLost(this);
        }
    }

    /** No step needs the result of this one any more: its workers may delete it. A later step is dropped with it. */
    record ResultReleased(JobId step) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.resultReleased(this);
        }
    }

    /** A reduce attempt on {@code reader} could not reach {@code holder}, which keeps map outputs of the job. */
    record HolderUnreachable(JobId job, WorkerRef reader, WorkerRef holder) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.holderUnreachable(this);
        }
    }

    /** A live attempt was lost with its executor, and may have been what ended that; it spends the loss budget. */
    record AttemptSuspected(AttemptId attempt, Failure failure) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.attemptSuspected(this);
        }
    }

    /**
     * The next attempts of a task leave out a record.
     *
     * @param forgiven how many failures at that record count no more
     */
    record RecordSkipped(TaskId task, PoisonRecord record, int forgiven) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.recordSkipped(this);
        }
    }

    /** A committed reduce attempt counts no more: it read a lost output that may come out different next time. */
    record ReduceVoided(AttemptId attempt) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.reduceVoided(this);
        }
    }

    /** A worker process is active, in a new epoch. */
    record WorkerRegistered(WorkerRef worker, String incarnation, WorkerProfile profile) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerRegistered(this);
        }
    }

    /** A registered process says something else of itself. */
    record WorkerProfileChanged(WorkerId worker, WorkerProfile profile) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerProfileChanged(this);
        }
    }

    /** A worker is given no new attempts. */
    record WorkerDraining(WorkerId worker) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerDraining(this);
        }
    }

    /** A worker is given attempts again, in the epoch that it had. */
    record WorkerResumed(WorkerId worker) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerResumed(this);
        }
    }

    /** More certificates of a subject are void than before. */
    record Revoked(String subject, long issuedBeforeMillis) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.revoked(this);
        }
    }

    /** The journal has another entry. */
    record EventRecorded(ClusterEvent event) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.eventRecorded(this);
        }
    }

    /** Voids all that a worker holds in this epoch. */
    record WorkerFenced(WorkerRef worker, String reason) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerFenced(this);
        }
    }

    /** A worker is gone for good, as far as anybody knows. */
    record WorkerRetired(WorkerId worker) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerRetired(this);
        }
    }

    /** A worker that is not trusted is dropped from the state. Its epochs are never used again. */
    record WorkerForgotten(WorkerRef worker) implements Event {
        @Override
        public void accept(Visitor visitor) {
            visitor.workerForgotten(this);
        }
    }

    /** Handles each kind of event, so that a new one does not compile until it is handled everywhere. */
    interface Visitor {
        void termBegan(TermBegan event);

        void formatRaised(FormatRaised event);

        void incarnationBegan(IncarnationBegan event);

        void jobSubmitted(JobSubmitted event);

        void jobStateChanged(JobStateChanged event);

        void jobForgotten(JobForgotten event);

        void splitsAdded(SplitsAdded event);

        void jobPlanned(JobPlanned event);

        void stageReady(StageReady event);

        void stageBlocked(StageBlocked event);

        void tasksDropped(TasksDropped event);

        void cleanupQueued(CleanupQueued event);

        void cleanupSkipped(CleanupSkipped event);

        void attemptAssigned(AttemptAssigned event);

        void attemptStarted(AttemptStarted event);

        void attemptCommitted(AttemptCommitted event);

        void attemptFailed(AttemptFailed event);

        void attemptLost(AttemptLost event);

        void attemptStopped(AttemptStopped event);

        void taskRequeued(TaskRequeued event);

        void taskFailed(TaskFailed event);

        void mapOutputsLost(MapOutputsLost event);

        void reduceOutputsLost(ReduceOutputsLost event);

        void stepBegan(StepBegan event);

        void stepsUndone(StepsUndone event);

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

        void revoked(Revoked event);

        void workerFenced(WorkerFenced event);

        void workerRetired(WorkerRetired event);

        void workerForgotten(WorkerForgotten event);
    }
}
