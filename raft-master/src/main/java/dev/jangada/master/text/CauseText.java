package dev.jangada.master.text;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.cause.Unavailability;
import dev.jangada.core.cause.Unsuitability;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.policy.ExclusionReason;
import dev.jangada.core.state.Attempt;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Describes why work was placed, lost or stopped. Each method returns a clause without a final period. Immutable.
 */
public final class CauseText {

    /** The style of histories and logs. It names a worker with its epoch, as in {@code w1@3}. */
    public static final CauseText DETAILED = new CauseText(true);

    /** The style of summaries, findings and events. It omits epochs, and puts the error of a failed task first. */
    public static final CauseText PLAIN = new CauseText(false);

    private static final int MAX_TASKS_NAMED = 3;

    private final boolean isDetailed;

    private CauseText(boolean isDetailed) {
        this.isDetailed = isDetailed;
    }

    /** Describes why an attempt ended or lost its result. */
    public String of(Cause cause) {
        return switch (cause) {
            case Cause.Failed it -> it.error();
            case Cause.ReaderAtFault it -> readerAtFault(it);
            case Cause.SkipLimitReached it -> skipLimitReached(it);
            case Cause.TimedOut it -> timedOut(it);
            case Cause.Released it -> of(it.reason());
            case Cause.LostTheRace it -> lostTheRace(it);
            case Cause.PreemptedByPriority it -> preempted(it);
            case Cause.PreemptedByShare it -> preempted(it);
            case Cause.ConsumedLostOutput _ ->
                "it may have read a map output that is lost and that may come out different";
            case Cause.JobSuspended _ -> "the job is paused or held";
            case Cause.JobRolledBack _ -> "the job rolls back";
            case Cause.JobStopped _ -> "the job is cancelled or fails";
            case Cause.WorkerLost it -> workerLost(it);
            case Cause.WorkerLeft it -> "worker " + name(it.worker()) + " has left";
            case Cause.RestartedWithoutOutput it -> restartedWithoutOutput(it);
            case Cause.FetchFailed it -> report(it.reader(), it.worker(), it);
            case Cause.HolderCutOff it -> holderCutOff(it);
            case Cause.HolderUnreachable it -> holderUnreachable(it);
            case Cause.HolderLinkSlow it -> holderLinkSlow(it);
            case Cause.OutputUnreadable it -> it.error();
            case Cause.StoredCopyUnreadable it -> storedCopyUnreadable(it);
            case Cause.CheckpointUnreadable it -> checkpointUnreadable(it);
        };
    }

    /** Describes why an attempt ended or lost its result. Returns an empty string if it is live or committed. */
    public String endOf(Attempt attempt) {
        return attempt.endCause().map(this::of).orElse("");
    }

    /** Describes why an attempt got its worker. */
    public String of(AssignmentReason reason) {
        return switch (reason) {
            case AssignmentReason.Placed it -> placed(it.rule());
            case AssignmentReason.Preempting it -> "it preempted " + it.victim();
            case AssignmentReason.Speculating it -> speculating(it);
        };
    }

    /** Describes why a job stopped. A warning that its output may be published comes first. */
    public String of(FailureCause cause) {
        String warning = cause.isOutcomeUnknown()
                ? "its output may have been published, or may still be: check it before you use it or run the job"
                        + " again. The job was stopped while publishing: "
                : "";
        return warning
                + switch (cause.reason()) {
                    case StopReason.Cancelled it -> "cancelled" + detail(comment(it));
                    case StopReason.DeadlinePassed it ->
                        "it took longer than its deadline of " + it.deadlineMillis() + " ms";
                    case StopReason.TaskFailed it -> taskFailed(it);
                    case StopReason.OverQuota it -> overQuota(it);
                    case StopReason.FilledDisks it -> filledDisks(it);
                };
    }

    /** Describes why a job stopped, beside its state. That of a cancelled job already says what happened. */
    public static String reason(FailureCause cause) {
        return cause.reason() instanceof StopReason.Cancelled cancelled && cause.isCancellation()
                ? comment(cancelled)
                : DETAILED.of(cause);
    }

    /** Describes why a worker gets no tasks. */
    public String of(ExclusionReason reason) {
        return switch (reason) {
            case ExclusionReason.Unavailable it -> "gets no tasks: " + of(it.unavailability());
            case ExclusionReason.Unsuitable it -> unsuitable(it.unsuitability());
            case ExclusionReason.FailedTasks it -> failedTasks(it);
            case ExclusionReason.FailedJobs it -> failedJobs(it);
        };
    }

    private String of(ReleaseReason reason) {
        return switch (reason) {
            case ReleaseReason.ByWorker it -> it.message();
            case ReleaseReason.WorkerUnavailable it ->
                "taken back from worker " + it.worker() + ": " + of(it.unavailability());
            case ReleaseReason.WorkerUnsuitable it -> "worker " + it.worker() + " is " + unsuitable(it.unsuitability());
            case ReleaseReason.InputBehindSlowLink _ -> "its input would have to cross a slow link";
        };
    }

    /** Describes why a worker was lost. */
    public static String of(WorkerLoss loss) {
        return switch (loss.kind()) {
            case SILENT -> "silent for " + loss.silentMillis() + " ms";
            case DISCONNECTED -> "its connection broke, and it was silent for " + loss.silentMillis() + " ms";
            case MISSED_NEW_LEADER -> "it did not come to the new leader";
            case RESTARTED -> "its process restarted";
            case REPLACED -> "a new process registered with its id";
            case MASTERS_RECOVERED -> "it registered again after the masters were recovered from a loss of data";
            case EVICTED -> "a new worker needed its place";
        };
    }

    /** Describes why a worker that answers cannot work. */
    public static String of(Unavailability reason) {
        return switch (reason) {
            case DISK_FULL -> "its disk is full";
            case DISK_HANGS -> "its disk does not finish writes";
            case EXECUTOR_HANGS -> "one of its executors does not respond";
            case CUT_OFF -> "it is cut off from other workers";
        };
    }

    /** Returns who cancelled a job and why. It is empty if neither is known. */
    public static String comment(StopReason.Cancelled cancelled) {
        if (cancelled.user().isEmpty()) {
            return cancelled.comment();
        }
        return "(" + cancelled.user() + ") "
                + (cancelled.comment().isEmpty() ? "no reason was given" : cancelled.comment());
    }

    /** Returns {@code text} after a colon, or an empty string if there is no text. */
    static String detail(String text) {
        return text.isEmpty() ? "" : ": " + text;
    }

    private String name(WorkerRef worker) {
        return isDetailed ? worker.toString() : worker.worker().toString();
    }

    private String report(AttemptId reader, WorkerRef worker, Cause cause) {
        return "reported by " + reader + " on " + name(worker) + ": " + cause.error();
    }

    private String readerAtFault(Cause.ReaderAtFault cause) {
        return "worker " + name(cause.worker()) + " alone could not reach " + cause.holders()
                + " holders of map outputs, so the fault is taken to be its own: " + cause.error();
    }

    private static String skipLimitReached(Cause.SkipLimitReached cause) {
        String remedy = cause.limit() < Limits.SKIPS_PER_JOB
                ? "raise --skip-records"
                : "no job may skip more: filter the bad records in the job";
        return "the job may skip " + cause.limit() + " records and has skipped them all (" + remedy
                + "); the next one is at " + cause.where() + ": " + cause.error();
    }

    private static String timedOut(Cause.TimedOut cause) {
        String remedy = cause.stage().runsUserCode()
                ? "its code hangs, or needs a longer --attempt-timeout"
                : "check that the storage of the output answers on worker " + cause.worker();
        return "no progress for " + cause.silentMillis() + " ms (the job's attempt timeout is " + cause.timeoutMillis()
                + " ms): " + remedy;
    }

    private String lostTheRace(Cause.LostTheRace cause) {
        return switch (cause.lead()) {
            case COMMIT_RIGHT -> cause.winner() + " got the right to commit";
            case COMMITTED -> cause.winner() + " committed first";
            case RESTORED -> name(cause.worker()) + " returned with the output of " + cause.winner();
        };
    }

    private static String preempted(Cause.PreemptedByPriority cause) {
        return "preempted for " + cause.job() + ", which has the priority "
                + cause.priority().name().toLowerCase(Locale.ROOT);
    }

    private static String preempted(Cause.PreemptedByShare cause) {
        return "preempted for " + cause.job() + ", whose user " + cause.user() + " had " + cause.slots()
                + " of the slots while " + cause.otherUser() + " had " + cause.otherSlots();
    }

    private String workerLost(Cause.WorkerLost cause) {
        String handling = switch (cause.handling()) {
            case SUSPECTED -> " was lost: ";
            case GIVEN_UP -> " did not return in time: ";
            case FENCED -> " was lost for good: ";
        };
        return "worker " + name(cause.worker()) + handling + of(cause.loss());
    }

    private String restartedWithoutOutput(Cause.RestartedWithoutOutput cause) {
        return "worker " + name(cause.worker()) + " restarted without the output, or with a damaged one";
    }

    private String holderCutOff(Cause.HolderCutOff cause) {
        return "its holder " + name(cause.holder()) + " is cut off from " + name(cause.worker()) + ", reported by "
                + cause.reader() + detail(cause.error());
    }

    private String holderUnreachable(Cause.HolderUnreachable cause) {
        String who = cause.workers().stream().map(this::name).collect(Collectors.joining(" and "));
        return "its holder " + name(cause.holder()) + " could not be reached by " + who
                + (cause.workers().size() == 1 ? ", and nobody else could try" : "") + ", last reported by "
                + cause.reader() + ": " + cause.error();
    }

    private static String holderLinkSlow(Cause.HolderLinkSlow cause) {
        return "the network link of worker " + cause.holder().worker() + " is slow, so fetching from it would take "
                + Math.round(cause.fetchMillis() / 1_000.0) + " s";
    }

    private static String storedCopyUnreadable(Cause.StoredCopyUnreadable cause) {
        return "its stored copy could not be read by " + cause.reader() + ": " + cause.error();
    }

    private String checkpointUnreadable(Cause.CheckpointUnreadable cause) {
        return "its checkpoint can't be read, " + report(cause.reader(), cause.worker(), cause);
    }

    private static String placed(AssignmentReason.Rule rule) {
        return switch (rule) {
            case MAX_FREE_SLOTS -> "most free slots";
            case MAX_FREE_SLOTS_OF_SUITABLE -> "most free slots among workers where it has not failed or lagged";
            case NEAR_DATA -> "it has or caches the input";
            case WHERE_PLANNED -> "the job was planned there";
            case LAST_RESORT -> "no better worker has a free slot";
            case ISOLATED -> "it may kill workers, and this one was empty";
        };
    }

    private String speculating(AssignmentReason.Speculating reason) {
        String who = reason.straggler() + " on " + name(reason.worker());
        String pace = reason.percent() + " % after " + seconds(reason.observedMillis()) + ", "
                + reason.remainingMillis()
                        .map(left -> "about " + seconds(left) + " left")
                        .orElse("with no progress")
                + ", where others take " + seconds(reason.typicalMillis());
        return switch (reason.symptom()) {
            case SILENT -> who + " has given no sign of life for " + seconds(reason.observedMillis());
            case SLOW -> who + " is slow: " + pace;
            // The cause of a slow fetch may be at either end, so the text names no worker.
            case SLOW_FETCH -> reason.straggler() + " is still fetching its input: " + pace;
            case STAGE_NEAR_END -> "the stage is near its end, and " + who + " is at " + pace;
        };
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / 1_000.0);
    }

    private String taskFailed(StopReason.TaskFailed task) {
        String who = task.attempt() + " on " + name(task.worker());
        if (!isDetailed && task.limit() == StopReason.Limit.PERMANENT_FAILURE) {
            return withoutPeriod(of(task.cause())) + " (in " + who + ")";
        } else if (!isDetailed && task.limit() == StopReason.Limit.FAILURE_BUDGET_SPENT) {
            return withoutPeriod(of(task.cause())) + " ("
                    + (task.count() > 1 ? "failed " + task.count() + " times, last as " : "in ") + who + ")";
        }
        String what = switch (task.limit()) {
            case PERMANENT_FAILURE -> who + " failed, and trying again can't help";
            case FAILURE_BUDGET_SPENT -> "task failed " + task.count() + " times, last as " + who;
            case LOSS_BUDGET_SPENT ->
                "task was lost or given back " + task.count() + " times (if it takes longer than a worker lives, lower"
                        + " --split-size or raise --reduce-tasks), last as " + who;
            case RESULTS_LOST -> "results of its steps were lost " + task.count() + " times, last that of " + who;
            case KILLED_WORKERS ->
                "task " + task.attempt().task() + " kills its workers, probably by exhausting their memory. It was"
                        + " running at " + task.count() + " deaths, and alone at the last "
                        + (task.count() - Limits.DEATHS_BEFORE_ISOLATION);
        };
        return what + ": " + of(task.cause());
    }

    private static String overQuota(StopReason.OverQuota reason) {
        return "the retries and counters of its tasks have grown it to " + (reason.jobBytes() >> 20)
                + " MiB of master memory, and all jobs together may use " + (reason.quotaBytes() >> 20)
                + " MiB: use fewer tasks or counters, or give the masters a larger heap";
    }

    private static String filledDisks(StopReason.FilledDisks reason) {
        return "its intermediate outputs filled the disks of the workers (" + reason.jobBytes() / 1_000_000 + " MB on "
                + reason.worker() + "), and could not be moved to the storage of its output: add workers or disk"
                + " space, or write the output to another disk or to S3";
    }

    private static String withoutPeriod(String error) {
        return error.endsWith(".") ? error.substring(0, error.length() - 1) : error;
    }

    private static String unsuitable(Unsuitability reason) {
        String obstacle = switch (reason.kind()) {
            case DIRECTORY_UNUSABLE -> "it cannot use " + reason.location();
            case STORAGE_UNREACHABLE -> "it cannot reach " + reason.location();
            case PATHS_UNSHARED -> "it lacks a path, a secret or the confinement that the job needs";
            case SLOW_LINK -> "its network link is slow";
            case NO_SANDBOX -> "it has no sandbox, and the job's submitter is not trusted";
            case IGNORES_GRANTS -> "its release does not enforce grants, so upgrade it";
        };
        return "excluded from " + reason.job() + ": " + obstacle;
    }

    private static String failedTasks(ExclusionReason.FailedTasks reason) {
        List<String> named = reason.tasks().stream()
                .limit(MAX_TASKS_NAMED)
                .map(TaskId::toString)
                .toList();
        return "excluded from " + reason.job() + ": "
                + Phrases.list(named, reason.tasks().size()) + " failed there"
                + (reason.haveSucceededElsewhere() ? " and succeeded elsewhere" : "");
    }

    private static String failedJobs(ExclusionReason.FailedJobs reason) {
        return "excluded: tasks of " + reason.jobs() + " jobs failed there and succeeded elsewhere in the last "
                + Duration.ofMillis(reason.periodMillis()).toMinutes() + " minutes";
    }
}
