package dev.jangada.console.view.explain;

import dev.jangada.console.view.Phrases;
import dev.jangada.core.Limits;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Task;
import dev.jangada.core.value.TermRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Describes the changes of leader during a job, and what they cost. Costs come from the job's history and times from the
 * record of terms, because the attempts of finished steps are dropped.
 *
 * @param tasks the tasks of all steps that are still in the state
 */
record FailoverFindings(Job job, ClusterState state, List<Task> tasks, LongFunction<String> timeOfDay) {
    private static final int MAX_DESCRIBED = 3;
    private static final String NO_COST = "no finished task ran again because of it";

    /** Describes the latest leader changes and summarizes the earlier ones. */
    List<String> all() {
        List<HistoryEntry> changes = job.history().stream()
                .filter(entry -> entry.event() instanceof JobHistoryEvent.LeaderChanged)
                .toList();
        int earlier = changes.size() > MAX_DESCRIBED + 1 ? changes.size() - MAX_DESCRIBED : 0;
        List<String> findings = new ArrayList<>();
        if (earlier > 0) {
            long costly = changes.stream()
                    .limit(earlier)
                    .filter(change -> !losses(change).isEmpty())
                    .count();
            findings.add(earlier + " earlier changes of leader are in the history"
                    + (costly == 0 ? "." : "; finished work was lost after " + costly + " of them."));
        }
        changes.stream().skip(earlier).forEach(change -> findings.add(describe(change)));
        return findings;
    }

    private String describe(HistoryEntry entry) {
        JobHistoryEvent.LeaderChanged change = (JobHistoryEvent.LeaderChanged) entry.event();
        String before = leaderBefore(entry.term());
        long survivors = tasks.stream()
                .flatMap(task -> task.attempts().stream())
                .filter(attempt -> survived(attempt, entry.timeMillis()))
                .count();
        return (before.equals(change.leader())
                        ? "Leader " + before + " was elected again"
                        : "Leader changed " + (before.isEmpty() ? "" : "from " + before + " ") + "to "
                                + change.leader())
                + " in term " + entry.term() + " at " + timeOfDay.apply(entry.timeMillis()) + ": no leader for "
                + Phrases.outage(change.outageMillis())
                + firstAssignment(entry)
                        .map(millis -> ", next task assigned " + Phrases.seconds(millis) + " after")
                        .orElse("")
                + "; "
                + (survivors == 0 ? "" : Phrases.count(survivors, "running attempt") + " survived the failover; ")
                + cost(entry) + ".";
    }

    private String leaderBefore(long term) {
        return state.terms().stream()
                .filter(record -> record.term() < term)
                .reduce((earlier, later) -> later)
                .map(TermRecord::leader)
                .orElse("");
    }

    /** Returns the time until the new leader assigned its first task of any job, if this job was still running then. */
    private Optional<Long> firstAssignment(HistoryEntry change) {
        return state.terms().stream()
                .filter(record -> record.term() == change.term())
                .map(TermRecord::firstAssignedMillis)
                .filter(millis -> millis > 0 && (!job.isEnded() || millis <= job.endedMillis()))
                .map(millis -> Math.max(0, millis - change.timeMillis()))
                .findFirst();
    }

    private static boolean survived(Attempt attempt, long failoverMillis) {
        return attempt.assignedMillis() < failoverMillis
                && (attempt.isLive()
                        || (attempt.state() == AttemptState.COMMITTED && attempt.endedMillis() > failoverMillis));
    }

    /**
     * Describes the work lost in the new term. A loss is attributed to the failover only if its recorded cause says so.
     */
    private String cost(HistoryEntry change) {
        List<HistoryEntry> losses = losses(change);
        if (losses.stream().anyMatch(loss -> cause(loss).orElse("").contains("new leader"))) {
            return "workers that did not reach the new leader were lost, and finished work was lost with them";
        } else if (!losses.isEmpty()) {
            return "finished work was lost " + Phrases.seconds(losses.get(0).timeMillis() - change.timeMillis())
                    + " later, as described below";
        }
        boolean hasGap = job.historyDropped() > 0
                && job.history().get(Limits.HISTORY_HEAD - 1).term() == change.term();
        return hasGap ? "its cost is not known, because a part of the history was dropped" : NO_COST;
    }

    private List<HistoryEntry> losses(HistoryEntry change) {
        return job.history().stream()
                .filter(entry -> entry.term() == change.term() && cause(entry).isPresent())
                .toList();
    }

    /** Returns a cause, which may be an empty string, if the entry says that finished work was lost. */
    private static Optional<String> cause(HistoryEntry entry) {
        if (entry.event() instanceof JobHistoryEvent.OutputsLost lost) {
            return Optional.of(lost.cause());
        } else if (entry.event() instanceof JobHistoryEvent.StepsUndone undone) {
            return Optional.of(undone.cause());
        }
        return entry.event() instanceof JobHistoryEvent.TaskRequeued again && again.reason() == RetryReason.OUTPUT_LOST
                ? Optional.of("")
                : Optional.empty();
    }
}
