package dev.jangada.simulator.check;

/** Names a property that must hold. Each has a name, so that a table can say which one catches which bug. */
public enum SimCheck {
    /** The invariants that the core states of itself ({@code Invariants}) hold on every replica after every entry. */
    INVARIANTS,
    /** Replicas that have applied the same entries have the same hash. */
    REPLICAS_EQUAL,
    /** A snapshot and the entries after it give the state that all entries from the first give. */
    SNAPSHOT_EQUALS_REPLAY,
    /** At most one attempt of a task is committed at a time. */
    ONE_COMMIT_PER_TASK,
    /** Nothing of a worker epoch that was fenced or replaced is accepted. */
    STALE_EPOCH_REFUSED,
    /** Nothing that was proposed in another term than that of its entry is accepted. */
    STALE_TERM_REFUSED,
    /** A job succeeds only when each of its reduces, or maps, has its one winner. */
    SUCCESS_IS_COMPLETE,
    /** A fenced worker owns no live attempt and no output that is needed. */
    FENCED_OWNS_NOTHING,
    /** Attempts that are lost do not spend the failure budget of the user. */
    LOSS_SPARES_FAILURE_BUDGET,
    /** A job that has ended stays as it ended. */
    TERMINAL_IS_FINAL,
    /** What is published equals what one process would have computed, as a multiset. */
    OUTPUT_IS_RIGHT,
    /** Nothing is published before the log has said so, nor by a job that was cancelled or failed. */
    NO_EFFECT_BEFORE_COMMIT,
    /** What is published is what the committed winners wrote. */
    PUBLISHED_ARE_WINNERS,
    /** What is published never changes. */
    PUBLISHED_IS_FINAL,
    /** The counters of a job are the sums over its input, each record counted once. */
    COUNTERS_ARE_RIGHT,
    /** A job whose submission was acknowledged is there. */
    ACKNOWLEDGED_IS_KEPT,
    /** One token gives one job, whoever sends it how often. */
    ONE_JOB_PER_TOKEN,
    /** A token is not accepted for another job. */
    TOKEN_CONFLICT_REFUSED,
    /** What a client sees of a job never goes backwards. */
    READS_GO_FORWARD,
    /** A reduce attempt is not accepted when it read outputs of other versions than the core counts. */
    NO_MIXED_OUTPUTS,
    /** A job that ends differently than its kind allows. */
    OUTCOME_IS_POSSIBLE,
    /** Every job ends within a bound once a majority of masters and a usable worker exist, even if other hosts stay silent. */
    EVERY_JOB_ENDS,
    /** When every job has ended, workers hold no attempt, no slot and no output. */
    NOTHING_LEAKS,
    /** A task goes on while its budgets are not spent, and no longer. */
    BUDGETS_ARE_KEPT,
    /** A commit that has won is accepted as often as its worker sends it. */
    ACCEPTED_STAYS_ACCEPTED,
    /** A process that was replaced under its worker id does not come back. */
    SUPERSEDED_STAYS_OUT,
    /** A worker that drains is given nothing, and nobody more than it has places. */
    DRAINED_GETS_NO_WORK,
    /** A task has one live attempt, or one and a backup that was asked for. */
    ONE_SPECULATIVE_ATTEMPT,
    /** Deadlines and timeouts are those of the job, whoever says that they are over. */
    TIMEOUTS_ARE_RESPECTED,
    /** A job ends when what it left was removed, or when trying that has failed for good. */
    CLEANUP_IS_TRIED,
    /** Nothing is made at the output of a job that was cleaned up, unless by a worker that is fenced and can't know it. */
    CLEANED_STAYS_CLEAN,
    /** The time of the state never goes back. */
    TIME_IS_MONOTONIC,
    /** A task that may have killed its executor runs alone next. */
    SUSPECTS_ARE_ALONE,
    /** Outputs of a holder that is lost are lost together. */
    LOST_TOGETHER,
    /** A failed fetch is blamed on the side that is at fault. */
    BLAME_IS_RIGHT,
    /** A worker that was welcomed in an epoch does all that it does in that epoch, and keeps nothing of another. */
    WORKER_KEEPS_ITS_EPOCH,
    /** A worker starts an attempt once in an epoch, however often it is told. */
    ATTEMPT_STARTS_ONCE,
    /** An attempt that the leader wants no more is stopped. */
    UNWANTED_IS_STOPPED,
    /** A worker offers only slots in which nothing runs. */
    OFFERED_SLOTS_ARE_FREE,
    /** When faults have stopped, masters agree on the latest log format, and their cluster's life has a name. */
    FORMAT_IS_AGREED,
    /** A job that goes on in steps has one live step, with a number that no step before it had. */
    ONE_LIVE_STEP,
    /** All parts of the results that a live step may read lie with workers that nobody has given up. */
    STEPS_READ_WHOLE_RESULTS,
    /** Steps read results of their own job, and of each part what its one winner has left. */
    RESULTS_ARE_OF_ONE_JOB,
    /** What a job did in steps that were undone is in no counter. */
    UNDONE_COUNTS_NOTHING,
    /** Workers delete a result when no step may read it any more. */
    RESULTS_ARE_RELEASED,
    /** No result is lost, or released too early, where nothing goes wrong. */
    RESULTS_ARE_KEPT,
    /** A step is told the counters of the one before it in the definition, by which a loop would end. */
    STEPS_KNOW_THE_LAST_COUNTERS,
    /** A step begins without a checkpoint before it only while less than the job's interval of work is at risk, and the other way round. */
    CHECKPOINTS_ARE_ON_TIME,
    /** Every file of a job's checkpoint has been written, and no attempt has deleted it. */
    CHECKPOINTS_ARE_WHOLE,
    /** A job goes back to its latest checkpoint, and no further unless that could not be read. */
    BACK_TO_THE_CHECKPOINT,
    /** Where nothing goes wrong, the files of superseded checkpoints are gone when the next step is planned. */
    CHECKPOINTS_ARE_PRUNED,
    /** No job fails because a checkpoint could not be written. */
    CHECKPOINTS_FAIL_NO_JOB,
    /** Each election, fence, end of a job and recorded event is in the journal once, from log format 7 on. */
    JOURNAL_RECORDS_ONCE,
    /** Each submitter is charged what its attempts took that have ended, from log format 7 on. */
    SLOT_TIME_ADDS_UP,
    /** The process of a drained worker gets no new epoch by registering again. */
    DRAINED_STAYS_DRAINED,
    /** A revocation that was accepted holds, whatever is revoked later. */
    REVOKED_STAYS_REVOKED,
    /** One person gets their share of live jobs and of the state, no more and no less, whatever others have. */
    QUOTAS_ARE_KEPT,
    /** A worker that no fault has touched is never fenced, whatever happens to the masters. */
    HEALTHY_IS_NOT_FENCED,
    /** No finished task runs again unless a fault has touched the worker that holds its output. */
    FINISHED_WORK_IS_KEPT,
    /** Jobs move to one side of a lasting cut between workers. */
    CUT_IS_AVOIDED,
    /** A worker id never gets an epoch twice, even if the worker was forgotten in between. */
    EPOCHS_ARE_NEW,
    /** A job that may have published succeeds if it has, and says so if that is not known. */
    OUTCOME_IS_TRUE,
    /** A forced cancellation ends every job. */
    FORCE_ENDS_JOB,
    /** The product does not throw. */
    NO_CRASH,
    /** The model of Raft keeps its own promise: what is committed stays. */
    MODEL_LOG_IS_SAFE,
    /** The same schedule gives the same trace. */
    SAME_TRACE
}
