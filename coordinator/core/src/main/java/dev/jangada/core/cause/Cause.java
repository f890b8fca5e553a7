package dev.jangada.core.cause;

import dev.jangada.api.Priority;
import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import java.util.List;

/** Why an attempt ended without a result, or why its result was lost. */
public sealed interface Cause {

    /** Returns the error that a worker reported, or an empty string if this cause has none. */
    default String error() {
        return "";
    }

    /**
     * Returns this cause with at most {@link Limits#REASON_LENGTH} characters of its error. Only the error of a failed
     * attempt can be longer.
     */
    default Cause brief() {
        return this;
    }

    private static String shortened(String error) {
        return Limits.truncate(error, Limits.REASON_LENGTH);
    }

    /** The worker reported that the attempt failed. */
    record Failed(String error) implements Cause {
        @Override
        public Cause brief() {
            return new Failed(shortened(error));
        }
    }

    /** A fetch failed, and the reader is blamed, because it alone could not reach {@code holders} workers. */
    record ReaderAtFault(WorkerRef worker, int holders, String error) implements Cause {
        @Override
        public Cause brief() {
            return new ReaderAtFault(worker, holders, shortened(error));
        }
    }

    /** The attempt failed twice on the record at {@code where}, and its job has already skipped all that it may. */
    record SkipLimitReached(int limit, String where, String error) implements Cause {
        @Override
        public Cause brief() {
            return new SkipLimitReached(limit, where, shortened(error));
        }
    }

    /** An attempt of a task of the kind {@code stage} made no progress within the job's attempt timeout. */
    record TimedOut(TaskKind stage, WorkerId worker, long silentMillis, long timeoutMillis) implements Cause {}

    /** The attempt was given back unfinished. */
    record Released(ReleaseReason reason) implements Cause {}

    /** Another attempt of the task, on {@code worker}, came first. */
    record LostTheRace(AttemptId winner, WorkerRef worker, Lead lead) implements Cause {}

    /** The slot went to {@code job}, which has a higher priority. */
    record PreemptedByPriority(JobId job, Priority priority) implements Cause {}

    /** The slot went to {@code job}, whose user had fewer slots than the user who lost it. */
    record PreemptedByShare(JobId job, String user, int slots, String otherUser, int otherSlots) implements Cause {}

    /** The attempt may have read a map output that is lost, and that may differ when it is computed again. */
    record ConsumedLostOutput() implements Cause {}

    /** The job was paused or held. */
    record JobSuspended() implements Cause {}

    /** The job rolled back, and may return to this step. */
    record JobRolledBack() implements Cause {}

    /** The job was cancelled or failed, or the step was discarded. */
    record JobStopped() implements Cause {}

    /** The work was lost with its worker. */
    record WorkerLost(WorkerRef worker, Handling handling, WorkerLoss loss) implements Cause {}

    /** The worker left while no task needed its outputs. */
    record WorkerLeft(WorkerRef worker) implements Cause {}

    /** The worker restarted, and the output was missing or damaged. */
    record RestartedWithoutOutput(WorkerRef worker) implements Cause {}

    /** The attempt {@code reader} on {@code worker} found the output of {@code holder} missing or corrupt. */
    record FetchFailed(WorkerRef holder, AttemptId reader, WorkerRef worker, String error) implements Cause {}

    /**
     * The link from the reader's worker to the holder is down.
     *
     * @param error empty if the leader inferred the failure from its probes
     */
    record HolderCutOff(WorkerRef holder, AttemptId reader, WorkerRef worker, String error) implements Cause {}

    /**
     * The holder could not be reached.
     *
     * @param workers the first few that tried; a single one if no other worker was left to try
     * @param reader the attempt that made the last report
     */
    record HolderUnreachable(WorkerRef holder, List<WorkerRef> workers, AttemptId reader, String error)
            implements Cause {
        public HolderUnreachable {
            workers = List.copyOf(workers);
        }
    }

    /** The holder's link is so slow that computing the output again is faster than {@code fetchMillis}. */
    record HolderLinkSlow(WorkerRef holder, long fetchMillis) implements Cause {}

    /** The holder could not read the output when it tried to store it. */
    record OutputUnreadable(WorkerRef holder, String error) implements Cause {}

    /** The attempt {@code reader} could not read the stored copy of the output. */
    record StoredCopyUnreadable(AttemptId reader, String error) implements Cause {}

    /** The attempt {@code reader} on {@code worker} could not read the job's checkpoint. */
    record CheckpointUnreadable(AttemptId reader, WorkerRef worker, String error) implements Cause {}

    /** How another attempt came first. */
    enum Lead {
        /** It got the right to commit. */
        COMMIT_RIGHT,
        /** It committed. */
        COMMITTED,
        /** Its output had been given up, and its worker returned with it. */
        RESTORED
    }

    /** What the masters had decided about a lost worker when the work was lost. */
    enum Handling {
        /** It was suspected, which ends its attempts. */
        SUSPECTED,
        /** The job stopped waiting for it, which gives up its outputs. */
        GIVEN_UP,
        /** Its epoch was ended, which loses its attempts and its outputs. */
        FENCED
    }
}
