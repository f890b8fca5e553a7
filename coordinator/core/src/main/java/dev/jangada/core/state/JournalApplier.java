package dev.jangada.core.state;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.cluster.TermRecord;
import dev.jangada.core.event.Event;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.journal.JobChange;
import dev.jangada.core.lifecycle.JobState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds {@link Journal} entries for the events that matter to operators. It runs in the same log entry as the event, so
 * none is missed.
 */
final class JournalApplier {

    private JournalApplier() {}

    /** Called after {@code fact} has been applied to the state. */
    static void apply(ClusterState state, EntryPosition now, Event fact) {
        ClusterEvent event = entryFor(state, fact);
        if (event != null) {
            state.journal().add(now.timeMillis(), event);
        }
    }

    private static @Nullable ClusterEvent entryFor(ClusterState state, Event fact) {
        if (fact instanceof Event.TermBegan) {
            return election(List.copyOf(state.terms()));
        } else if (fact instanceof Event.FormatRaised raised) {
            return new ClusterEvent.FormatRaised(raised.format());
        } else if (fact instanceof Event.AccessChanged changed) {
            return new ClusterEvent.AccessChanged(changed.operator(), changed.grant(), changed.isGiven());
        } else if (fact instanceof Event.JobSubmitted submitted) {
            return of(state.job(submitted.job()).orElseThrow(), new JobChange.Submitted());
        } else if (fact instanceof Event.JobStateChanged moved) {
            return end(state.job(moved.job()).orElseThrow(), moved);
        } else if (fact instanceof Event.WorkerRegistered joined) {
            return new ClusterEvent.WorkerJoined(joined.worker(), false);
        } else if (fact instanceof Event.WorkerReturned returned) {
            return new ClusterEvent.WorkerJoined(returned.worker(), true);
        } else if (fact instanceof Event.WorkerSuspected suspected) {
            return new ClusterEvent.WorkerLost(suspected.worker().worker(), suspected.reason());
        } else if (fact instanceof Event.WorkerFenced fenced && !fenced.wasSuspected()) {
            return new ClusterEvent.WorkerLost(fenced.worker().worker(), fenced.reason());
        } else if (fact instanceof Event.WorkerDraining draining) {
            return new ClusterEvent.WorkerDrained(draining.worker(), false, draining.user());
        } else if (fact instanceof Event.WorkerResumed resumed) {
            return new ClusterEvent.WorkerResumed(resumed.worker());
        } else if (fact instanceof Event.WorkerRetired gone
                && state.worker(gone.worker()).orElseThrow().isDrained()) {
            return new ClusterEvent.WorkerDrained(gone.worker(), true, "");
        }
        return null;
    }

    private static ClusterEvent election(List<TermRecord> terms) {
        TermRecord term = terms.get(terms.size() - 1);
        String previous = terms.size() == 1 ? "" : terms.get(terms.size() - 2).leader();
        return new ClusterEvent.Elected(term.leader(), term.term(), previous, term.outageMillis());
    }

    /**
     * A failed or cancelled job is recorded as soon as the cause is known, because its cleanup may wait a long time for
     * a worker. A job that may have published is recorded when it ends, because it can still succeed.
     */
    private static @Nullable ClusterEvent end(Job job, Event.JobStateChanged moved) {
        if (moved.to() == JobState.SUCCEEDED) {
            return of(job, new JobChange.Succeeded());
        }
        boolean waitsForEnd = PublicationStatus.wasAttempted(job);
        return (waitsForEnd ? job.failureCause().filter(cause -> job.isEnded()) : moved.failureCause())
                .map(cause -> of(job, new JobChange.Stopped(cause.brief())))
                .orElse(null);
    }

    static ClusterEvent of(Job job, JobChange change) {
        return new ClusterEvent.OfJob(
                job.id(), job.spec().name(), job.spec().origin().submitter(), change);
    }
}
