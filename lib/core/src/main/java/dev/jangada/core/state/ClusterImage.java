package dev.jangada.core.state;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.Blob;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.AttemptStatistics;
import dev.jangada.core.command.Failure;
import dev.jangada.core.command.JobSpec;
import dev.jangada.core.command.NextStep;
import dev.jangada.core.command.PartMetadata;
import dev.jangada.core.command.PlanSummary;
import dev.jangada.core.command.WorkerProfile;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.value.Checkpoints;
import dev.jangada.core.value.FailedAttempt;
import dev.jangada.core.value.FailureCause;
import dev.jangada.core.value.FetchFailure;
import dev.jangada.core.value.ForgottenJob;
import dev.jangada.core.value.Incarnation;
import dev.jangada.core.value.JobCounts;
import dev.jangada.core.value.RetryRestrictions;
import dev.jangada.core.value.Revocation;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import dev.jangada.core.value.TermRecord;
import java.util.List;
import java.util.Optional;

/**
 * The whole state as values, for snapshots: {@link ClusterState#image} and {@link ClusterState#of}. What can be computed
 * (indexes, sums) is left out.
 *
 * @param timeMillis the time of the last event
 * @param jobsSubmitted how many jobs were ever submitted; the next one has this number plus 1
 * @param format that the masters have agreed on
 * @param incarnation the life that the cluster is in
 * @param terms the last terms, oldest first
 * @param jobs in the order of submission
 * @param forgotten tokens of dropped jobs, oldest first
 * @param workers by id
 * @param forgottenEpoch the highest epoch of a worker that was forgotten; 0 if none was
 * @param journal oldest first
 * @param usage by hour
 * @param revocations by subject
 */
public record ClusterImage(
        long timeMillis,
        long jobsSubmitted,
        int format,
        Incarnation incarnation,
        List<TermRecord> terms,
        List<JobImage> jobs,
        List<ForgottenJob> forgotten,
        List<WorkerImage> workers,
        long forgottenEpoch,
        List<Journal.Entry> journal,
        List<SlotUsage.Row> usage,
        List<Revocation> revocations) {
    public ClusterImage {
        terms = List.copyOf(terms);
        jobs = List.copyOf(jobs);
        forgotten = List.copyOf(forgotten);
        workers = List.copyOf(workers);
        journal = List.copyOf(journal);
        usage = List.copyOf(usage);
        revocations = List.copyOf(revocations);
    }

    /**
     * A {@link Job}.
     *
     * @param incarnation the life of the cluster in which it was submitted; empty if that had no name
     * @param splits empty once they are not needed any more
     * @param stages in the order of {@link TaskKind}; those that exist by now
     * @param counterNames in the order of the attempts' {@link AttemptImage#counters}
     * @param history first and last entries
     * @param historyDropped how many between them are missing
     * @param fetchFailures oldest first
     * @param steps where it stands among steps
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
            Optional<PlanSummary> plan,
            List<Blob> splits,
            List<StageImage> stages,
            long mapOutputsVersion,
            List<String> counterNames,
            int failovers,
            JobCounts counts,
            List<FailedAttempt> recentFailures,
            List<HistoryEntry> history,
            long historyDropped,
            List<FetchFailure> fetchFailures,
            StepsImage steps) {
        public JobImage {
            splits = List.copyOf(splits);
            stages = List.copyOf(stages);
            counterNames = List.copyOf(counterNames);
            recentFailures = List.copyOf(recentFailures);
            history = List.copyOf(history);
            fetchFailures = List.copyOf(fetchFailures);
        }
    }

    /** A {@link JobSteps}; all of it is empty for a job of one step. */
    public record StepsImage(
            Optional<Step> step, Optional<NextStep> next, Optional<StepsTaken> taken, Checkpoints checkpoints) {}

    /**
     * A {@link Stage}.
     *
     * @param states of every task, by index
     * @param tasks those that were ever assigned, by index
     */
    public record StageImage(TaskKind kind, List<TaskState> states, List<TaskImage> tasks) {
        public StageImage {
            states = List.copyOf(states);
            tasks = List.copyOf(tasks);
        }
    }

    /** A {@link Task} that was ever assigned; attempts oldest first. */
    public record TaskImage(
            int index,
            int started,
            int failures,
            int losses,
            int releases,
            long lastChange,
            List<AttemptImage> attempts,
            RetryRestrictions restrictions) {
        public TaskImage {
            attempts = List.copyOf(attempts);
        }
    }

    /**
     * An {@link Attempt}.
     *
     * @param counters values by the index of their name in {@link JobImage#counterNames}; may be shorter
     */
    public record AttemptImage(
            int number,
            AttemptState state,
            WorkerRef worker,
            long term,
            long assignedMillis,
            long startedMillis,
            long endedMillis,
            String reason,
            boolean isSpeculative,
            Optional<Failure.Kind> failure,
            String endReason,
            long outputBytes,
            long consumedVersion,
            Optional<PartMetadata> part,
            List<Long> counters,
            AttemptStatistics statistics) {
        public AttemptImage {
            counters = List.copyOf(counters);
        }
    }

    /** A {@link Worker}; {@code superseded} are the processes that were replaced, oldest first. */
    public record WorkerImage(
            WorkerRef ref,
            String incarnation,
            WorkerProfile profile,
            WorkerState state,
            long sinceMillis,
            String reason,
            List<String> superseded,
            boolean isDrained) {
        public WorkerImage {
            superseded = List.copyOf(superseded);
        }
    }
}
