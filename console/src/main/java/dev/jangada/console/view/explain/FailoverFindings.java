package dev.jangada.console.view.explain;

import dev.jangada.console.view.Finding;
import dev.jangada.core.Limits;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.cluster.TermRecord;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.text.Phrases;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Describes the changes of leader during a job, and what they cost. Costs come from the job's history,
 * because the attempts of finished steps are dropped.
 */
final class FailoverFindings {
    private static final String NO_COST = "no finished task ran again because of it";

    private final Job job;
    private final ClusterState state;
    private final LongFunction<String> timeOfDay;

    FailoverFindings(Job job, ClusterState state, LongFunction<String> timeOfDay) {
        this.job = job;
        this.state = state;
        this.timeOfDay = timeOfDay;
    }

    /** Describes the latest change of leader, and counts the earlier ones. */
    Optional<Finding> finding() {
        long millis = 0;
        String latest = "";
        for (HistoryEntry entry : job.history()) {
            if (entry.event() instanceof JobHistoryEvent.LeaderChanged change) {
                millis += change.outageMillis();
                latest = describe(entry, change);
            }
        }
        String count = job.failovers() > 1 ? " The job saw " + job.failovers() + " elections in total." : "";
        return latest.isEmpty() ? Optional.empty() : Optional.of(new Finding(millis, latest + count));
    }

    private String describe(HistoryEntry entry, JobHistoryEvent.LeaderChanged change) {
        String before = leaderBefore(entry.term());
        return (before.equals(change.leader())
                        ? "Leader " + before + " was elected again"
                        : "Leader changed " + (before.isEmpty() ? "" : "from " + before + " ") + "to "
                                + change.leader())
                + " at " + timeOfDay.apply(entry.timeMillis()) + ": no leader for "
                + Phrases.outage(change.outageMillis()) + "; " + cost(entry) + ".";
    }

    private String leaderBefore(long term) {
        return state.terms().stream()
                .filter(record -> record.term() < term)
                .reduce((earlier, later) -> later)
                .map(TermRecord::leader)
                .orElse("");
    }

    /**
     * Describes the work lost in the new term. A loss is attributed to the failover only if its recorded cause says so.
     */
    private String cost(HistoryEntry change) {
        List<HistoryEntry> losses = losses(change);
        if (losses.stream()
                .anyMatch(loss -> cause(loss).orElseThrow() instanceof Cause.WorkerLost lost
                        && lost.loss().kind() == WorkerLoss.Kind.MISSED_NEW_LEADER)) {
            return "workers that did not reach the new leader were lost, and finished work was lost with them";
        } else if (!losses.isEmpty()) {
            return "finished work was lost " + Phrases.seconds(losses.get(0).timeMillis() - change.timeMillis())
                    + " later";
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

    /** Returns the cause if the entry says that finished work was lost. */
    private static Optional<Cause> cause(HistoryEntry entry) {
        if (entry.event() instanceof JobHistoryEvent.OutputsLost lost) {
            return Optional.of(lost.cause());
        } else if (entry.event() instanceof JobHistoryEvent.StepsUndone undone) {
            return Optional.of(undone.cause());
        }
        return entry.event() instanceof JobHistoryEvent.ReduceOutputLost lost
                ? Optional.of(lost.cause())
                : Optional.empty();
    }
}
