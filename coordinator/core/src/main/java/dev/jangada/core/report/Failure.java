package dev.jangada.core.report;

import dev.jangada.core.Blob;
import java.util.Optional;

/**
 * Describes why an attempt failed. The worker reports it, or the leader in the case of a timeout.
 *
 * @param kind the category, which selects the retry budget
 * @param message the error, with the input file and offset if known; at most 2,000 characters
 * @param logTail the last output of the attempt; at most 8,000 characters
 * @param record the record that user code was processing, if known
 * @param exception what the attempt threw, in a form that the core does not read; empty if it threw nothing
 * @param isStorageFull whether the job's storage had no space for a write
 */
public record Failure(
        Kind kind,
        String message,
        String logTail,
        Optional<PoisonRecord> record,
        Blob exception,
        boolean isStorageFull) {
    /** The category of a failure. It determines which retry budget the failure counts against. */
    public enum Kind {
        /** User code threw an exception. Counts against the failure budget. */
        USER_CODE,
        /**
         * This attempt killed its executor process by a crash, an exit or running out of memory. Counts against the
         * failure budget.
         */
        EXECUTOR_DIED,
        /** The input, output or job definition is invalid, so a retry cannot help. Fails the job immediately. */
        PERMANENT,
        /** The worker or the storage had an error that may be transient. Counts against the failure budget. */
        ENVIRONMENT,
        /**
         * A map output could not be fetched. A separate {@link Command.ReportOutputLost} names it. Counts against the
         * loss budget.
         */
        FETCH,
        /** The attempt made no progress within the job's attempt timeout. Counts against the failure budget. */
        TIMED_OUT,
        /**
         * The executor process died while it ran several attempts, and the cause is unknown. Counts against the loss
         * budget. The task's next attempt runs in a process of its own.
         */
        EXECUTOR_LOST,
        /**
         * The worker does not see the job's files, or cannot write to them. Counts against the loss budget, and is
         * permanent once every worker has reported it for the task and the task has had its usual number of tries.
         */
        UNSHARED
    }

    /** Creates a failure without an exception. */
    public Failure(Kind kind, String message, String logTail, Optional<PoisonRecord> record) {
        this(kind, message, logTail, record, Blob.EMPTY, false);
    }

    /** Creates a failure that is not tied to a record. */
    public Failure(Kind kind, String message, String logTail) {
        this(kind, message, logTail, Optional.empty(), Blob.EMPTY, false);
    }
}
