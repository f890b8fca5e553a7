package dev.jangada.core.state;

import dev.jangada.core.Blob;
import dev.jangada.core.JobId;
import dev.jangada.core.StableHash;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.access.Grant;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.cluster.DateOffsets;
import dev.jangada.core.cluster.ForgottenJob;
import dev.jangada.core.cluster.Incarnation;
import dev.jangada.core.cluster.Revocation;
import dev.jangada.core.cluster.TermRecord;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleState;
import dev.jangada.core.plan.StepSpec;
import dev.jangada.core.progress.Checkpoints;
import dev.jangada.core.progress.JobCounts;
import dev.jangada.core.progress.OutputTotals;
import dev.jangada.core.progress.ResumeState;
import dev.jangada.core.progress.StepsTaken;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.retry.DeathCount;
import dev.jangada.core.retry.FailedAttempt;
import dev.jangada.core.retry.FetchFailure;
import dev.jangada.core.retry.RetryRestrictions;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.core.summary.StepSummaries;
import dev.jangada.core.summary.TimeUse;
import java.util.List;
import java.util.Optional;

/**
 * An immutable copy of the cluster state, for snapshots. {@link ClusterState#image} creates it and
 * {@link ClusterState#of} restores it. Derived data, such as indexes and sums, is omitted.
 *
 * @param timeMillis the log time of the last event
 * @param dates the conversion from log time to dates
 * @param jobsSubmitted the number of jobs ever submitted
 * @param format the log format that the masters have agreed on
 * @param quotaBytes the memory quota
 * @param incarnation the current incarnation of the cluster
 * @param terms the recent terms, oldest first
 * @param jobs the jobs in submission order
 * @param forgotten the tokens of removed jobs, oldest first
 * @param workers the workers, sorted by id
 * @param forgottenEpoch the highest epoch of a forgotten worker; 0 if there is none
 * @param journal the journal entries, oldest first
 * @param usage the slot usage, sorted by hour
 * @param revocations the certificate revocations, sorted by subject
 * @param grants the grants, in their order
 * @param lastJobBeforeGrants the number of the last job that was submitted in the first log format; 0 in that format
 */
public record ClusterImage(
        long timeMillis,
        DateOffsets dates,
        long jobsSubmitted,
        int format,
        long quotaBytes,
        Incarnation incarnation,
        List<TermRecord> terms,
        List<JobImage> jobs,
        List<ForgottenJob> forgotten,
        List<WorkerImage> workers,
        long forgottenEpoch,
        List<Journal.Entry> journal,
        List<SlotUsage.Row> usage,
        List<Revocation> revocations,
        List<Grant> grants,
        long lastJobBeforeGrants) {
    public ClusterImage {
        terms = List.copyOf(terms);
        jobs = List.copyOf(jobs);
        forgotten = List.copyOf(forgotten);
        workers = List.copyOf(workers);
        journal = List.copyOf(journal);
        usage = List.copyOf(usage);
        revocations = List.copyOf(revocations);
        grants = List.copyOf(grants);
    }

    /** Returns a hash of the whole state. It is equal on all replicas that have applied the same log. */
    public long hash() {
        return StableHash.of(this);
    }

    /**
     * An immutable copy of a {@link Job}.
     *
     * @param incarnation the cluster incarnation in which the job was submitted; empty if that had no name
     * @param steps the steps that are still in the state, oldest first
     * @param stages the job's own stages that exist so far, in the order of {@link TaskKind}
     * @param history the first and the last history entries
     * @param historyDropped the number of entries omitted between them
     * @param resume the state of a job that has been paused or held
     * @param summarized the totals of its output if the job is summarized; otherwise empty
     * @param undone the steps to which the job may roll forward
     */
    public record JobImage(
            JobId id,
            String token,
            JobSpec spec,
            JobState state,
            Optional<FailureCause> failureCause,
            long submittedMillis,
            String incarnation,
            long startedMillis,
            long endedMillis,
            List<StepImage> steps,
            List<StageImage> stages,
            int failovers,
            JobCounts counts,
            List<FailedAttempt> recentFailures,
            List<HistoryEntry> history,
            long historyDropped,
            StepsTaken taken,
            Checkpoints checkpoints,
            StepSummaries summaries,
            ResumeState resume,
            Optional<OutputTotals> summarized,
            Optional<UndoneImage> undone,
            List<DeathsImage> deaths,
            List<SlowLine> slowLines,
            Optional<TimeUse> timeUse) {
        public JobImage {
            slowLines = List.copyOf(slowLines);
            deaths = List.copyOf(deaths);
            steps = List.copyOf(steps);
            stages = List.copyOf(stages);
            recentFailures = List.copyOf(recentFailures);
            history = List.copyOf(history);
        }
    }

    /**
     * The deaths of workers that count against one task.
     *
     * @param position the position of the task's step in its job, from 1; 0 for a task of the job itself
     * @param tasks the size of its stage; 0 for a task of the job itself
     */
    public record DeathsImage(int position, TaskKind kind, int tasks, int index, DeathCount count) {}

    /** An immutable copy of {@link UndoneSteps}. */
    public record UndoneImage(List<StepImage> steps, StepsTaken taken, Checkpoints checkpoints) {
        public UndoneImage {
            steps = List.copyOf(steps);
        }
    }

    /**
     * An immutable copy of a {@link Step}.
     *
     * @param splits the splits; empty once they are no longer needed
     * @param stages the stages that exist so far, in the order of {@link TaskKind}
     * @param counterNames the names of the values in {@link AttemptImage#counters}
     * @param fetchFailures the unreachable holders that were reported, oldest first
     */
    public record StepImage(
            StepSpec spec,
            StepState state,
            long beganMillis,
            long startedMillis,
            Optional<PlanSummary> plan,
            Optional<NextStep> next,
            List<Blob> splits,
            List<StageImage> stages,
            long mapOutputsVersion,
            List<String> counterNames,
            JobCounts counts,
            ShuffleState shuffle,
            List<FetchFailure> fetchFailures) {
        public StepImage {
            splits = List.copyOf(splits);
            stages = List.copyOf(stages);
            counterNames = List.copyOf(counterNames);
            fetchFailures = List.copyOf(fetchFailures);
        }
    }

    /**
     * An immutable copy of a {@link Stage}.
     *
     * @param states the state of every task, by index
     * @param tasks the tasks that have been assigned at least once, sorted by index
     */
    public record StageImage(TaskKind kind, List<TaskState> states, List<TaskImage> tasks) {
        public StageImage {
            states = List.copyOf(states);
            tasks = List.copyOf(tasks);
        }
    }

    /** An immutable copy of a {@link Task}. Its attempts are sorted oldest first. */
    public record TaskImage(
            int index,
            int started,
            int failures,
            int losses,
            int releases,
            long lastChange,
            int outputChecksum,
            List<AttemptImage> attempts,
            RetryRestrictions restrictions) {
        public TaskImage {
            attempts = List.copyOf(attempts);
        }
    }

    /**
     * An immutable copy of an {@link Attempt}.
     *
     * @param counters the values, indexed like {@link StepImage#counterNames}; the list may be shorter
     */
    public record AttemptImage(
            int number,
            AttemptState state,
            WorkerRef worker,
            long term,
            long assignedMillis,
            long startedMillis,
            long endedMillis,
            AssignmentReason reason,
            boolean isSpeculative,
            Optional<Failure.Kind> failure,
            Optional<Cause> endCause,
            long outputBytes,
            long consumedVersion,
            Optional<PartMetadata> part,
            List<Long> counters,
            AttemptStatistics statistics,
            boolean isStored,
            int uploadFailures,
            boolean holdsCommitRight,
            boolean isRecoverable) {
        public AttemptImage {
            counters = List.copyOf(counters);
        }
    }

    /** An immutable copy of a {@link Worker}. {@code superseded} lists the replaced incarnations, oldest first. */
    public record WorkerImage(
            WorkerRef ref,
            String incarnation,
            WorkerProfile profile,
            WorkerState state,
            long sinceMillis,
            Optional<WorkerLoss> loss,
            List<String> superseded,
            boolean isDrained) {
        public WorkerImage {
            superseded = List.copyOf(superseded);
        }
    }
}
