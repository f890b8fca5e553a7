package dev.jangada.simulator.check;

/** The properties that the simulator and the command fuzzer check. A {@link Violation} names the one that failed. */
public enum SimCheck {
    /** The core's own {@code Invariants} hold on every replica after every entry. */
    INVARIANTS,
    /** Replicas that have applied the same entries have the same hash. */
    REPLICAS_EQUAL,
    /** A snapshot plus the later entries gives the same state as replaying the whole log. */
    SNAPSHOT_EQUALS_REPLAY,
    /** At most one attempt of a task is committed at a time. */
    ONE_COMMIT_PER_TASK,
    /** An attempt that holds the right to commit is the only live attempt of its task. */
    ONE_RIGHT_TO_COMMIT,
    /** An attempt of a runtime job commits only after the log has granted it the right. */
    COMMITS_ONLY_WITH_RIGHT,
    /** No command from a fenced or replaced worker epoch is accepted. */
    STALE_EPOCH_REFUSED,
    /** No command is accepted that was proposed in an earlier term than that of its entry. */
    STALE_TERM_REFUSED,
    /** A job publishes only when each of its maps and reduces has a committed attempt. */
    SUCCESS_IS_COMPLETE,
    /** A suspected or fenced worker has no live attempt, and a fenced one has no needed output. */
    FENCED_OWNS_NOTHING,
    /** Lost attempts do not count against the failure budget. */
    LOSS_SPARES_FAILURE_BUDGET,
    /** A job never leaves a final state. */
    TERMINAL_IS_FINAL,
    /** The published records equal those of a sequential run, ignoring order. */
    OUTPUT_IS_RIGHT,
    /** An output is published only after the log allows it, and never by a job that ends as cancelled or failed. */
    NO_EFFECT_BEFORE_COMMIT,
    /** The published parts are the ones that the committed attempts wrote. */
    PUBLISHED_ARE_WINNERS,
    /** A published output never changes. */
    PUBLISHED_IS_FINAL,
    /** A job's counters count each input record exactly once. */
    COUNTERS_ARE_RIGHT,
    /** An acknowledged job is never lost. */
    ACKNOWLEDGED_IS_KEPT,
    /** A token creates one job, however often it is submitted. */
    ONE_JOB_PER_TOKEN,
    /** A token is not accepted for a different job. */
    TOKEN_CONFLICT_REFUSED,
    /** A client never reads an older state after a newer one. */
    READS_GO_FORWARD,
    /** A reduce of a nondeterministic job commits only if it read the current map outputs. */
    NO_MIXED_OUTPUTS,
    /** A job succeeds only if its program can, and is cancelled only on request. */
    OUTCOME_IS_POSSIBLE,
    /**
     * Every job ends within a bound once a majority of masters and a usable worker exist, even if other hosts stay
     * silent.
     */
    EVERY_JOB_ENDS,
    /** When every job has ended, workers hold no attempt, no slot and no output. */
    NOTHING_LEAKS,
    /** A task is retried until a budget is exhausted, and no longer. */
    BUDGETS_ARE_KEPT,
    /** A resent commit is accepted again. */
    ACCEPTED_STAYS_ACCEPTED,
    /** A replaced worker process cannot register again. */
    SUPERSEDED_STAYS_OUT,
    /** A draining worker gets no attempts, and no worker gets more than its capacity. */
    DRAINED_GETS_NO_WORK,
    /** A task has one live attempt, or two if the second is speculative. */
    ONE_SPECULATIVE_ATTEMPT,
    /** Attempts time out and jobs expire only after the times set in the job's options. */
    TIMEOUTS_ARE_RESPECTED,
    /** A stopped job ends only after its cleanup has succeeded, has failed permanently or was skipped by force. */
    CLEANUP_IS_TRIED,
    /**
     * No staging directory is created after a job's cleanup, except by a worker that was suspected, fenced or drained.
     */
    CLEANED_STAYS_CLEAN,
    /** The time in the state never decreases. */
    TIME_IS_MONOTONIC,
    /** A task that may have crashed its executor runs alone next. */
    SUSPECTS_ARE_ALONE,
    /** All outputs of a lost worker are lost in the same decision. */
    LOST_TOGETHER,
    /** A failed fetch is blamed on the side that is at fault. */
    BLAME_IS_RIGHT,
    /** A worker acts only in its current epoch and keeps no outputs of other epochs. */
    WORKER_KEEPS_ITS_EPOCH,
    /** A worker starts an attempt once per epoch, even if the assignment is repeated. */
    ATTEMPT_STARTS_ONCE,
    /** A worker is told of a step before it is asked to upload one of its outputs. */
    UPLOAD_IS_DESCRIBED,
    /** A worker stops an attempt when the leader tells it to. */
    UNWANTED_IS_STOPPED,
    /** A worker offers only free slots. */
    OFFERED_SLOTS_ARE_FREE,
    /** After the faults stop, the masters agree on the latest log format and the incarnation has a name. */
    FORMAT_IS_AGREED,
    /** A multi-step job has one running step, with a step number that was not used before. */
    ONE_LIVE_STEP,
    /** All parts of the results that a running step may read are stored, or on workers with a valid epoch. */
    STEPS_READ_WHOLE_RESULTS,
    /** A step reads only results of its own job, and each part from its committed attempt. */
    RESULTS_ARE_OF_ONE_JOB,
    /** Steps that were rolled back contribute to no counter. */
    UNDONE_COUNTS_NOTHING,
    /** Workers delete a result when no step may read it any more. */
    RESULTS_ARE_RELEASED,
    /** In a run without faults, no result is lost or released too early. */
    RESULTS_ARE_KEPT,
    /** A step receives the counters of the preceding step, which may end a loop. */
    STEPS_KNOW_THE_LAST_COUNTERS,
    /**
     * A checkpoint is written between two steps if the checkpoint interval has passed. A step on ordinary workers waits
     * for no other one.
     */
    CHECKPOINTS_ARE_ON_TIME,
    /** Every file of a job's checkpoint was written, and no attempt has deleted it. */
    CHECKPOINTS_ARE_WHOLE,
    /** The file of a stored output exists for as long as the output is needed. */
    STORED_OUTPUTS_EXIST,
    /** A stored output is lost only if a reader reports it, and never with its worker. */
    STORED_OUTLIVES_WORKER,
    /** A step does not end with a part on a preemptible worker only, unless uploads keep failing. */
    PREEMPTIBLE_RESULTS_ARE_STORED,
    /** A job rolls back to its latest checkpoint, and further only if that is unreadable. */
    BACK_TO_THE_CHECKPOINT,
    /** In a run without faults, superseded checkpoint files are deleted by the time the next step is planned. */
    CHECKPOINTS_ARE_PRUNED,
    /** No job fails because a checkpoint could not be written. */
    CHECKPOINTS_FAIL_NO_JOB,
    /** Each election, fence, job end and recorded event is in the journal exactly once. */
    JOURNAL_RECORDS_ONCE,
    /** Each submitter is charged exactly the slot time of its finished attempts. */
    SLOT_TIME_ADDS_UP,
    /** A drained worker process does not get a new epoch by registering again. */
    DRAINED_STAYS_DRAINED,
    /** A later revocation never weakens an earlier one. */
    REVOKED_STAYS_REVOKED,
    /** Without other faults, a task kills at most five workers. */
    KILLERS_ARE_STOPPED,
    /**
     * A task is blamed for killing workers only after five deaths, of which two were without other attempts. It is not
     * blamed if all of those workers were only slow.
     */
    BYSTANDERS_ARE_SPARED,
    /** A plan whose tasks do not fit in the memory quota is refused. */
    PLANS_FIT,
    /** Each submitter can use exactly its quota of live jobs and state size, regardless of other submitters. */
    QUOTAS_ARE_KEPT,
    /** A worker that no fault has touched is never suspected or fenced, whatever happens to the masters. */
    HEALTHY_IS_NOT_SUSPECTED,
    /** The end of a worker's process is acted on before any timer expires, also by a new leader. */
    EXIT_IS_ACTED_ON,
    /** The time that a new leader has given a silent worker counts toward the wait for its outputs. */
    FAILOVER_ADDS_NO_WAIT,
    /** A leader takes a running process for ended at most once. */
    WRONG_EVIDENCE_IS_NOT_REPEATED,
    /**
     * A finished task is rerun only if its output was destroyed or cut off, or its worker was outlived by another or
     * was away for over 10 s.
     */
    FINISHED_WORK_IS_KEPT,
    /** A job does not roll back in or after a step of over 1 s, if it could store its results before any fault. */
    LONG_STEPS_ARE_KEPT,
    /** A worker that returns brings back every output that was given up and has not been computed again. */
    RETURNED_OUTPUTS_ARE_USED,
    /** Jobs move to one side of a permanent partition between workers. */
    CUT_IS_AVOIDED,
    /** A worker id never gets an epoch twice, even if the worker was forgotten in between. */
    EPOCHS_ARE_NEW,
    /** A step of a deterministic job gets the same reduce tasks whatever fails. */
    REDUCES_IGNORE_FAULTS,
    /** A job that is stopped while publishing succeeds if its output is published, and warns if that is unknown. */
    OUTCOME_IS_TRUE,
    /** A forced cancellation ends every job. */
    FORCE_ENDS_JOB,
    /** A paused or held job runs no task except the check of a request to resume it. */
    SUSPENDED_RUNS_NOTHING,
    /** Tasks run the jar of the last accepted request, and no request is accepted with a jar that its check refuses. */
    RESUMED_RUNS_CHECKED_CODE,
    /** A resume discards only the steps that the request names or that a change affects. A dry run discards none. */
    RESUME_KEEPS_FINISHED_STEPS,
    /** A resumed job keeps no result of changed code, unless the request asks for that and the results fit together. */
    RESUME_EQUALS_FRESH_RUN,
    /** The log time never advances by more than has elapsed, so no deadline or hold ends early. */
    LOG_TIME_IS_ELAPSED,
    /** A minority of wrong clocks does not change the dates that are shown. */
    DATES_FOLLOW_MAJORITY,
    /** An attempt is preempted only for a higher priority, or for a user who has at least two slots fewer. */
    PREEMPTION_IS_JUSTIFIED,
    /** An attempt that publishes, cleans up or holds the right to commit is never preempted. */
    PUBLISHER_IS_NOT_PREEMPTED,
    /** A preemption spends no budget. */
    PREEMPTION_SPARES_BUDGETS,
    /** Without faults, a job that is entitled to the slot of another gets it within seconds. */
    SHARE_IS_ENFORCED,
    /** No worker has more attempts than GPUs for them, none share a GPU, and no stage exceeds its limit. */
    NEVER_OVERSUBSCRIBED,
    /** Production code throws no exception. */
    NO_CRASH,
    /** The Raft model itself is safe: a term has one leader, and committed entries never change. */
    MODEL_LOG_IS_SAFE,
    /** The same schedule gives the same trace. */
    SAME_TRACE;

    /** Throws a {@link Violation} of this check unless the condition holds. */
    public void require(boolean holds, String message) {
        if (!holds) {
            throw new Violation(this, message);
        }
    }
}
