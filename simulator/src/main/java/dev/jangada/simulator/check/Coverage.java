package dev.jangada.simulator.check;

import java.util.EnumMap;
import java.util.Map;

/** Rare situations that the schedules must reach. The build fails if a long enough campaign misses one. */
public enum Coverage {
    /** A map output was lost while a reduce of its job ran. */
    OUTPUT_LOST_WHILE_REDUCE_RUNS,
    /** A map output was lost after some reduce had committed. */
    OUTPUT_LOST_AFTER_REDUCE_COMMITTED,
    /** A batch was refused because its proposer's term was over. */
    STALE_LEADER_REFUSED,
    /** A command of a fenced or replaced worker epoch was refused. */
    STALE_EPOCH_REFUSED,
    /** A process was refused because another runs under its worker id. */
    WORKER_SUPERSEDED,
    /** A follower relayed the session of a worker that could not reach the leader. */
    SESSION_RELAYED,
    /** A committed reduce attempt was voided. */
    REDUCE_VOIDED,
    /** A running reduce was stopped because it may have read a lost output. */
    REDUCE_RESET,
    /** An accepted commit was resent by an epoch that has since been fenced. */
    COMMIT_REPEATED_AFTER_FENCE,
    /** An accepted commit was resent and accepted again. */
    COMMIT_REPEATED,
    /** A commit was refused because the attempt was no longer live. */
    COMMIT_TOO_LATE,
    /** A job ended without its cleanup. */
    CLEANUP_SKIPPED,
    /** A running job was cancelled. */
    CANCELLED_RUNNING,
    /** A cancellation was refused because of the job's state. */
    CANCEL_TOO_LATE,
    /** A job failed because its failure budget was exhausted. */
    FAILURE_BUDGET_SPENT,
    /** A job failed because its loss budget was exhausted. */
    LOSS_BUDGET_SPENT,
    /** A job failed or was held because one of its tasks killed workers. */
    TASK_KILLED_WORKERS,
    /** A permanent failure ended a job. */
    PERMANENT_FAILURE,
    /** An attempt was lost with its worker. */
    ATTEMPT_LOST,
    /** An executor died while it ran several attempts. */
    ATTEMPT_SUSPECTED,
    /** A speculative attempt was assigned. */
    SPECULATION_STARTED,
    /** A speculative attempt committed. */
    SPECULATION_WON,
    /** An attempt was stopped because another attempt of its task committed. */
    LOST_THE_RACE,
    /** An attempt timed out. */
    ATTEMPT_TIMED_OUT,
    /** A job exceeded its deadline. */
    DEADLINE_PASSED,
    /** A bad record was skipped. */
    RECORD_SKIPPED,
    /** A reader could not reach the holder of a map output. */
    HOLDER_UNREACHED,
    /** A worker was fenced. */
    WORKER_FENCED,
    /** A suspected worker returned in its epoch. */
    WORKER_RETURNED,
    /** A job stopped waiting for a suspected worker. */
    OUTPUTS_GIVEN_UP,
    /** Outputs that were given up were used after all. */
    OUTPUTS_RESTORED,
    /** A job returned to the step that it had left in a rollback. */
    ROLLED_FORWARD,
    /** A worker was retired. */
    WORKER_RETIRED,
    /** A fully drained worker was resumed. */
    DRAINED_RESUMED,
    /** The process of a drained worker registered again. */
    DRAINED_REGISTERED_AGAIN,
    /** A leader added an event to the journal. */
    EVENT_RECORDED,
    /** An attempt was released. */
    ATTEMPT_RELEASED,
    /** A submission was repeated with the same token. */
    SUBMIT_REPEATED,
    /** A submission was refused because its token belongs to a different job. */
    TOKEN_CONFLICT,
    /** A submission succeeded after a retry. */
    SUBMIT_AFTER_FAILOVER,
    /** A master truncated uncommitted entries from its log. */
    UNCOMMITTED_SUFFIX_LOST,
    /** A batch was committed after its proposer had died or stepped down. */
    UNCOMMITTED_SUFFIX_KEPT,
    /** A master restarted from a snapshot. */
    RESTORED_FROM_SNAPSHOT,
    /** A master installed a snapshot from the leader. */
    SNAPSHOT_INSTALLED,
    /** A master lost log entries that it had not synced. */
    UNSYNCED_TAIL_LOST,
    /** A cluster with masters of two versions raised its log format. */
    FORMAT_RAISED,
    /** A job started a later step. */
    STEP_BEGAN,
    /** A reduce task got several partitions. */
    PARTITIONS_COALESCED,
    /** A job was rolled back because a result was lost. */
    STEPS_UNDONE,
    /** A reader used the stored copy of an output. */
    STORED_OUTPUT_READ,
    /** A stored output was missing, damaged or unreachable, and was recomputed. */
    STORED_OUTPUT_LOST,
    /** A checkpoint was completed. */
    CHECKPOINT_WRITTEN,
    /** A running step got a checkpoint, because its inputs were stored in the background. */
    CHECKPOINT_WITHOUT_WAIT,
    /** A checkpoint could not be written, and its job continued. */
    CHECKPOINT_ABANDONED,
    /** A job was rolled back to its checkpoint. */
    BACK_TO_CHECKPOINT,
    /** A checkpoint could not be read, and its job restarted from the beginning. */
    CHECKPOINT_LOST,
    /** A reduce output for the next step was lost during its own step and was recomputed. */
    RESULT_RECOMPUTED,
    /** A job failed because results of its steps were lost too often. */
    RESULTS_LOST_TOO_OFTEN,
    /** A job was paused. */
    JOB_PAUSED,
    /** A job was held after a failure. */
    JOB_HELD,
    /** A request to resume a job was refused by its check. */
    RESUME_REFUSED,
    /** A job was resumed with a fixed jar. */
    RESUMED_WITH_FIX,
    /** A resume ran steps again because their code had changed. */
    CHANGED_STEPS_REPEATED,
    /** A resume kept the maps of a step whose reduces had changed. */
    CHANGED_REDUCES_REPEATED,
    /** A resume discarded the results of steps. */
    STEPS_DISCARDED,
    /** Two masters acted as leader at the same time. */
    TWO_LEADERS,
    /** The leader changed while a job was running. */
    FAILOVER_IN_JOB,
    /** A corrupt map output was detected. */
    CORRUPTION_FOUND,
    /** An attempt was the first of its task to get the right to commit. */
    COMMIT_RIGHT_GRANTED,
    /** An attempt got the right to commit after an earlier attempt of its task had held it. */
    COMMIT_RIGHT_PASSED_ON,
    /** An attempt was stopped for a task of another job. */
    ATTEMPT_PREEMPTED,
    /** An output was published with the side file of a map. */
    SIDE_FILE_PUBLISHED,
    /** A PUBLISH attempt found the output already published. */
    PUBLISHED_AGAIN,
    /** A worker was suspected because its process had ended. */
    EXIT_DETECTED,
    /** A worker was suspected because its port refused connections, and the same process returned. */
    EXIT_DISPROVED,
    /** A read was refused because the master could not confirm its leadership. */
    STALE_READ_REFUSED;

    /** Counts how often each situation was reached. Not thread-safe. */
    public static final class Counts {
        private final Map<Coverage, Long> counts = new EnumMap<>(Coverage.class);

        public void hit(Coverage branch) {
            counts.merge(branch, 1L, Long::sum);
        }

        /** Adds the counts of another run. */
        public void add(Counts other) {
            other.counts.forEach((branch, count) -> counts.merge(branch, count, Long::sum));
        }

        /** Returns how often a situation was reached. */
        public long of(Coverage branch) {
            return counts.getOrDefault(branch, 0L);
        }
    }
}
