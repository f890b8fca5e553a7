package dev.jangada.core.command;

import dev.jangada.api.Priority;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.access.Grant;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.report.LogTail;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.core.summary.TimeUse;
import java.util.List;
import java.util.Optional;

/**
 * A request to change the cluster state. Commands are the entries of the Raft log and the only input of the core.
 *
 * <p>A command that cannot be executed gets a {@link Reply.Refused}. No command may cause an exception.
 */
public sealed interface Command {
    /** Submits a job. Sent by a client. It is idempotent: the same token and spec always give the same job. */
    record SubmitJob(String token, JobSpec spec) implements Command {}

    /**
     * Cancels a job. Sent by a client. It is also accepted if the job is already cancelling or cancelled.
     *
     * @param user the caller; empty on a cluster without certificates
     * @param comment the reason that the user gave; may be empty
     * @param isForced whether the job ends immediately, without cleanup
     */
    record CancelJob(JobId job, String user, String comment, boolean isForced) implements Command {

        /** Creates an anonymous cancellation that waits for the cleanup. */
        public CancelJob(JobId job, String comment) {
            this(job, "", comment, false);
        }
    }

    /**
     * Registers a worker when it connects. The incarnation is a random id that each worker process generates at
     * startup.
     *
     * <p>The command is idempotent. An incarnation keeps its epoch until it is fenced. A new incarnation continues the
     * epoch whose outputs it has found on its disk, and otherwise gets the next one.
     *
     * @param keptEpoch the epoch of {@code keptOutputs}; 0 if there are none
     * @param keptOutputs the outputs of earlier processes that a new process has verified
     */
    record RegisterWorker(
            WorkerId worker, String incarnation, WorkerProfile profile, long keptEpoch, List<AttemptId> keptOutputs)
            implements Command {
        public RegisterWorker {
            keptOutputs = List.copyOf(keptOutputs);
        }
    }

    /**
     * Stops assigning tasks to a worker. Sent by an operator. The worker is retired once no job needs it.
     *
     * @param user that operator, for the journal; may be empty
     */
    record DrainWorker(WorkerId worker, String user) implements Command {
        /** Creates the drain that no known user has asked for. */
        public DrainWorker(WorkerId worker) {
            this(worker, "");
        }
    }

    /**
     * Records that a worker's lease has expired. Sent by the leader's liveness policy. The worker's live attempts are
     * lost, and its outputs are kept.
     *
     * <p>The command carries the log tails of those attempts, because the worker may never be reachable again.
     */
    record SuspectWorker(WorkerRef worker, WorkerLoss reason, List<LogTail> logs) implements Command {
        public SuspectWorker {
            logs = List.copyOf(logs);
        }

        /** Creates the command without log tails. */
        public SuspectWorker(WorkerRef worker, WorkerLoss reason) {
            this(worker, reason, List.of());
        }
    }

    /**
     * Makes a job stop waiting for a suspected worker, and compute that worker's outputs again. Sent by the leader. If
     * the worker returns first, its outputs are used after all.
     */
    record GiveUpOutputs(JobId job, WorkerRef worker) implements Command {}

    /** Ends a worker's epoch. Sent by the leader once the worker has been suspected for long. Its outputs are lost. */
    record FenceWorker(WorkerRef worker, WorkerLoss reason) implements Command {}

    /** Makes a draining or drained worker eligible for tasks again. Sent by an operator. */
    record ResumeWorker(WorkerId worker) implements Command {}

    /**
     * Revokes all certificates of a subject, such as {@code user/ana}, that were issued before the given time. Sent by
     * an operator.
     */
    record Revoke(String subject, long issuedBeforeMillis) implements Command {}

    /** Gives a right, or takes it away. Sent by {@code operator}. */
    record ChangeAccess(String operator, Grant grant, boolean isGiven) implements Command {}

    /**
     * Adds an event to the journal. The leader sends it for observations outside the replicated state, such as a full
     * disk.
     */
    record RecordEvent(Observation observation) implements Command {}

    /** Retires a worker that has finished draining or is fenced. Sent by the leader. */
    record RetireWorker(WorkerId worker) implements Command {}

    /** Removes a fenced or retired worker from the state, if it still has the given epoch. Sent by the leader. */
    record ForgetWorker(WorkerRef worker) implements Command {}

    /**
     * Assigns a new attempt of a task to a worker. Sent by the leader's placement, speculation and preemption policies.
     *
     * @param isSpeculative whether the attempt runs in addition to a live attempt of the same task
     * @param preempted the attempts on {@code worker} that are stopped to make room; usually none
     */
    record AssignAttempt(
            TaskId task, WorkerRef worker, AssignmentReason reason, boolean isSpeculative, List<AttemptId> preempted)
            implements Command {
        public AssignAttempt {
            preempted = List.copyOf(preempted);
        }

        /** Creates an assignment to a worker with free capacity. */
        public AssignAttempt(TaskId task, WorkerRef worker, AssignmentReason reason, boolean isSpeculative) {
            this(task, worker, reason, isSpeculative, List.of());
        }

        /** Creates a regular assignment for a ready task. */
        public AssignAttempt(TaskId task, WorkerRef worker, AssignmentReason reason) {
            this(task, worker, reason, false);
        }
    }

    /** Reports that an attempt has started. Sent by a worker, which may omit it for short tasks. */
    record StartAttempt(AttemptId attempt, WorkerRef worker) implements Command {}

    /**
     * Asks for the right to commit. Sent by a worker before a MAP, REDUCE or PUBLISH attempt makes a change that is
     * visible outside the cluster. It is idempotent.
     */
    record RequestCommit(AttemptId attempt, WorkerRef worker) implements Command {}

    /**
     * Adds splits to a job. A worker sends it before it commits a PLAN attempt. It is idempotent. {@code firstIndex} is
     * the zero-based index of the first split in the list.
     */
    record AddSplits(AttemptId attempt, WorkerRef worker, int firstIndex, List<Blob> splits) implements Command {
        public AddSplits {
            splits = List.copyOf(splits);
        }
    }

    /** Reports that an attempt has succeeded. Sent by a worker. Only the first commit of a task is accepted. */
    record CommitAttempt(
            AttemptId attempt,
            WorkerRef worker,
            AttemptResult result,
            AttemptStatistics statistics,
            List<SlowLine> slowLines)
            implements Command {
        public CommitAttempt {
            slowLines = List.copyOf(slowLines);
        }

        /** Creates the command without lines. */
        public CommitAttempt(AttemptId attempt, WorkerRef worker, AttemptResult result, AttemptStatistics statistics) {
            this(attempt, worker, result, statistics, List.of());
        }

        /** Creates the command without statistics. */
        public CommitAttempt(AttemptId attempt, WorkerRef worker, AttemptResult result) {
            this(attempt, worker, result, AttemptStatistics.NONE);
        }
    }

    /** Reports that an attempt has failed. Sent by a worker. */
    record FailAttempt(AttemptId attempt, WorkerRef worker, Failure failure) implements Command {}

    /**
     * Fails an attempt that makes no progress. Sent by the leader.
     *
     * @param silentMillis how long the attempt has made no progress
     * @param logTail the last output of the attempt that the leader has received
     */
    record TimeOutAttempt(AttemptId attempt, WorkerRef worker, long silentMillis, String logTail) implements Command {}

    /** Stops a job's attempts and assigns no new ones until it is resumed. Sent by a client. */
    record PauseJob(JobId job) implements Command {}

    /** Changes the priority of a job that has not ended. Sent by a client. It is idempotent. */
    record SetPriority(JobId job, Priority priority) implements Command {}

    /** Resumes a paused or held job. Sent by a client. It is idempotent. */
    record ResumeJob(JobId job, ResumeRequest request) implements Command {}

    /** Fails a job that has exceeded its deadline or its hold time. Sent by the leader. */
    record ExpireJob(JobId job) implements Command {}

    /** Fails a job that has outgrown the memory quota. Sent by the leader. */
    record EvictJob(JobId job) implements Command {}

    /**
     * Stops a job whose outputs fill the disks of the workers. Sent by the leader, from log format 2 on.
     *
     * @param heldBytes the size of its outputs on the disk of {@code worker}
     * @param blocksOthers whether other jobs wait for that space; if none does, the job may be held
     */
    record ReclaimDisk(JobId job, WorkerId worker, long heldBytes, boolean blocksOthers) implements Command {}

    /**
     * Returns an unfinished attempt so that its task can run elsewhere. A worker sends it when it was told to stop the
     * attempt or is draining. The leader sends it for attempts that are queued on an unavailable worker.
     *
     * @param isExecutorKilled whether its executor was killed because another attempt there did not stop
     */
    record ReleaseAttempt(AttemptId attempt, WorkerRef worker, ReleaseReason reason, boolean isExecutorKilled)
            implements Command {
        public ReleaseAttempt(AttemptId attempt, WorkerRef worker, ReleaseReason reason) {
            this(attempt, worker, reason, false);
        }
    }

    /**
     * Reports that the attempt {@code reader} could not read the output of the committed attempt {@code lost}. Sent by
     * the reader's worker, or by the leader on its behalf.
     *
     * @param error the reader's error; empty if the leader has inferred the report
     * @param fetchMillis the estimated time to fetch the holder's outputs, for a slow link; otherwise 0
     */
    record ReportOutputLost(
            AttemptId reader,
            WorkerRef worker,
            AttemptId lost,
            FetchErrorKind errorKind,
            String error,
            long fetchMillis)
            implements Command {

        /** Creates the report of a failed fetch. */
        public ReportOutputLost(
                AttemptId reader, WorkerRef worker, AttemptId lost, FetchErrorKind errorKind, String error) {
            this(reader, worker, lost, errorKind, error, 0);
        }
    }

    /**
     * Reports the end of an upload of a committed attempt's output. Sent by the worker that holds it.
     *
     * @param error empty if the output is stored
     */
    record ReportUpload(AttemptId output, WorkerRef worker, UploadResult result, String error) implements Command {}

    /**
     * Records a new leader. It is the first command that a leader proposes in its term.
     *
     * @param leader the master's id
     * @param outageMillis the time since this master last heard from the previous leader; 0 at the first start
     */
    record BeginTerm(String leader, long outageMillis) implements Command {}

    /**
     * Switches the log to a newer {@link LogFormat}. The leader sends it once every master supports that format. It
     * cannot be undone.
     */
    record RaiseFormat(int format) implements Command {}

    /** Sets the memory quota. The leader derives it from the smallest heap of the masters. */
    record SetQuota(long bytes) implements Command {}

    /**
     * Names the current incarnation of the cluster. The first leader sends it after the cluster is bootstrapped or
     * recovered from the loss of a majority. It has no effect if the incarnation already has a name.
     *
     * @param name a random, unique name
     */
    record BeginIncarnation(String name) implements Command {}

    /** Removes a finished job from the state. Sent by the leader's retention policy. The job's token stays reserved. */
    record ForgetJob(JobId job) implements Command {}

    /** Drops the details of a finished job, and keeps its summary. Sent by the leader's retention policy. */
    record SummarizeJob(JobId job, Optional<TimeUse> timeUse) implements Command {
        /** Creates the command for a job that later runs are not compared with. */
        public SummarizeJob(JobId job) {
            this(job, Optional.empty());
        }
    }

    /**
     * Advances the time of the state to that of this entry, and corrects the dates that are shown. Sent by the leader.
     *
     * @param dateOffsetMillis the date minus the log time
     * @param sinceMillis the log time from which that offset applies, if it differs from the current one
     */
    record RecordTime(long dateOffsetMillis, long sinceMillis) implements Command {}
}
