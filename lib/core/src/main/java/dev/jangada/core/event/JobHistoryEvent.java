package dev.jangada.core.event;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.AttemptId;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Failure;
import dev.jangada.core.command.StepLabel;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import java.util.List;
import java.util.Optional;

/** Records an event of a job's life for its history. Texts are cut to 500 characters. */
public sealed interface JobHistoryEvent {
    /** Calls the method of {@code visitor} for this kind of happening. */
    <R> R accept(Visitor<R> visitor);

    /**
     * The job is in another state.
     *
     * @param reason why it fails or is cancelled; otherwise empty
     */
    record JobStateChanged(JobState to, String reason) implements JobHistoryEvent {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.jobStateChanged(this);
        }
    }

    /** Another leader took over while the job was live. */
    record LeaderChanged(String leader, long outageMillis) implements JobHistoryEvent {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.leaderChanged(this);
        }
    }

    /** A task that runs was given a second attempt beside its first one. */
    record SpeculationStarted(AttemptId attempt, WorkerRef worker, String reason) implements JobHistoryEvent {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.speculationStarted(this);
        }
    }

    /**
     * An attempt ended without a result.
     *
     * @param state FAILED, LOST or STOPPED
     * @param failure what kind of failure it was, if it failed
     */
    record AttemptEnded(
            AttemptId attempt, WorkerRef worker, AttemptState state, Optional<Failure.Kind> failure, String reason)
            implements JobHistoryEvent {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.attemptEnded(this);
        }
    }

    /**
     * Committed map outputs are gone.
     *
     * @param step the later step whose they were; empty if it was the first one, or the only one
     * @param count how many
     * @param maps the indexes of the first 100 of them
     */
    record OutputsLost(Optional<JobId> step, WorkerRef holder, int count, List<Integer> maps, String cause)
            implements JobHistoryEvent {
        public OutputsLost {
            maps = List.copyOf(maps);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.outputsLost(this);
        }
    }

    /** A task needs another attempt. Not told for map outputs lost: those are in {@link OutputsLost}. */
    record TaskRequeued(TaskId task, RetryReason reason) implements JobHistoryEvent {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.taskRequeued(this);
        }
    }

    /** The next attempts of a task leave out a record that two failed at. */
    record RecordSkipped(TaskId task, String where) implements JobHistoryEvent {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.recordSkipped(this);
        }
    }

    /** Records that the files at the job's output are not removed. */
    record CleanupSkipped(String reason) implements JobHistoryEvent {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.cleanupSkipped(this);
        }
    }

    /**
     * The next step of the job began; to workers it is a job of its own.
     *
     * @param done what the step before it has computed; empty if the job begins again, or if that is not known
     */
    record StepBegan(JobId step, Optional<StepLabel> done) implements JobHistoryEvent {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.stepBegan(this);
        }
    }

    /**
     * A checkpoint is complete.
     *
     * @param steps after how many steps
     * @param round the round of a loop that the last of them belongs to; 0 if to none
     * @param tookMillis how long the job has waited for it
     */
    record CheckpointWritten(int steps, int round, long tookMillis) implements JobHistoryEvent {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.checkpointWritten(this);
        }
    }

    /** A checkpoint could not be written, and the job goes on without it. */
    record CheckpointAbandoned(String reason) implements JobHistoryEvent {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.checkpointAbandoned(this);
        }
    }

    /**
     * Says how far a job goes back.
     *
     * @param steps how many steps stay done; 0 if it goes back to its beginning
     * @param round the round of a loop that the last of them belongs to; 0 if to none
     * @param undoneSteps how many finished steps have to be done again
     */
    record Rollback(int steps, int round, int undoneSteps) {}

    /**
     * The job goes back: a result that its steps need is lost.
     *
     * @param rollback empty if it has never begun a checkpoint, and so goes back to its beginning
     */
    record StepsUndone(String cause, Optional<Rollback> rollback) implements JobHistoryEvent {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.stepsUndone(this);
        }
    }

    /** Handles each kind of happening. */
    interface Visitor<R> {
        R jobStateChanged(JobStateChanged event);

        R leaderChanged(LeaderChanged event);

        R speculationStarted(SpeculationStarted event);

        R attemptEnded(AttemptEnded event);

        R outputsLost(OutputsLost event);

        R taskRequeued(TaskRequeued event);

        R recordSkipped(RecordSkipped event);

        R cleanupSkipped(CleanupSkipped event);

        R stepBegan(StepBegan event);

        R stepsUndone(StepsUndone event);

        R checkpointWritten(CheckpointWritten event);

        R checkpointAbandoned(CheckpointAbandoned event);
    }
}
