package dev.jangada.console.view.explain;

import dev.jangada.console.view.Finding;
import dev.jangada.core.Limits;
import dev.jangada.core.WorkerId;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.cluster.TermRecord;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Journal;
import dev.jangada.master.text.Phrases;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Supplier;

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
        Supplier<String> latest = () -> "";
        for (HistoryEntry entry : job.history()) {
            if (entry.event() instanceof JobHistoryEvent.LeaderChanged change) {
                millis += change.outageMillis();
                latest = () -> describe(entry, change);
            }
        }
        String count = job.failovers() > 1 ? " The job saw " + job.failovers() + " elections in total." : "";
        String text = latest.get();
        return text.isEmpty() ? Optional.empty() : Optional.of(new Finding(millis, text + count));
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

    /** Describes the work that a change of leader cost. A later loss with another cause is not mentioned. */
    private String cost(HistoryEntry change) {
        Set<WorkerId> missing = workersThatMissed(change);
        if (job.history().stream()
                .filter(entry -> entry.term() == change.term())
                .flatMap(entry -> cause(entry).stream())
                .anyMatch(cause -> cause instanceof Cause.WorkerLost lost
                        && lost.loss().kind() == WorkerLoss.Kind.MISSED_NEW_LEADER
                        && missing.contains(lost.worker().worker()))) {
            return "workers that did not reach the new leader were lost, and finished work was lost with them";
        }
        boolean hasGap = job.historyDropped() > 0
                && job.history().get(Limits.HISTORY_HEAD - 1).term() == change.term();
        return hasGap ? "its cost is not known, because a part of the history was dropped" : NO_COST;
    }

    /** Returns the workers that did not reach the latest leader. Their outputs are given up some time later. */
    private Set<WorkerId> workersThatMissed(HistoryEntry change) {
        Set<WorkerId> missing = new HashSet<>();
        for (Journal.Entry entry :
                state.journal().entries(EventKind.WORKER_LOST).values()) {
            if (entry.timeMillis() >= change.timeMillis()
                    && entry.event() instanceof ClusterEvent.WorkerLost lost
                    && lost.loss().kind() == WorkerLoss.Kind.MISSED_NEW_LEADER) {
                missing.add(lost.worker());
            }
        }
        return missing;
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
