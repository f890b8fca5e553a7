package dev.jangada.core.state;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.WorkerId;
import dev.jangada.core.command.ClusterEvent;
import dev.jangada.core.command.EventKind;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.value.FailureCause;
import dev.jangada.core.value.TermRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds {@link Journal} entries for the events that matter to operators. It runs in the same log entry as the event, so
 * none is missed. The texts are part of the state hash, so changing one requires a new log format.
 */
final class JournalApplier {
    private JournalApplier() {}

    /** Called after {@code fact} has been applied to the state. */
    static void apply(ClusterState state, EntryPosition now, Event fact) {
        ClusterEvent event = describe(state, fact);
        if (event != null) {
            state.journal().add(now.timeMillis(), event);
        }
    }

    private static @Nullable ClusterEvent describe(ClusterState state, Event fact) {
        if (fact instanceof Event.TermBegan) {
            return election(List.copyOf(state.terms()));
        } else if (fact instanceof Event.FormatRaised raised) {
            return new ClusterEvent(
                    EventKind.UPGRADE, "", "The masters have agreed on log format " + raised.format() + ".", false);
        } else if (fact instanceof Event.JobSubmitted submitted) {
            return of(state.job(submitted.job()).orElseThrow(), EventKind.JOB_SUBMITTED, "was submitted");
        } else if (fact instanceof Event.JobStateChanged moved) {
            return end(state.job(moved.job()).orElseThrow(), moved);
        } else if (fact instanceof Event.WorkerRegistered joined) {
            return of(
                    joined.worker().worker(),
                    EventKind.WORKER_JOINED,
                    "joined in epoch " + joined.worker().epoch());
        } else if (fact instanceof Event.WorkerReturned returned) {
            return of(
                    returned.worker().worker(),
                    EventKind.WORKER_JOINED,
                    "returned in epoch " + returned.worker().epoch());
        } else if (fact instanceof Event.WorkerSuspected suspected) {
            return of(suspected.worker().worker(), EventKind.WORKER_LOST, "was lost: " + suspected.reason());
        } else if (fact instanceof Event.WorkerFenced fenced && !fenced.wasSuspected()) {
            return of(fenced.worker().worker(), EventKind.WORKER_LOST, "was lost: " + fenced.reason());
        } else if (fact instanceof Event.WorkerDraining draining) {
            return of(draining.worker(), EventKind.WORKER_DRAINED, "drains: it gets no new tasks");
        } else if (fact instanceof Event.WorkerResumed resumed) {
            return of(resumed.worker(), EventKind.WORKER_RESUMED, "gets tasks again");
        } else if (fact instanceof Event.WorkerRetired gone
                && state.worker(gone.worker()).orElseThrow().isDrained()) {
            return of(gone.worker(), EventKind.WORKER_DRAINED, "is drained: nothing needs it any more");
        }
        return null;
    }

    private static ClusterEvent election(List<TermRecord> terms) {
        TermRecord term = terms.get(terms.size() - 1);
        String when = terms.size() == 1
                ? "as the first leader"
                : term.outageMillis() == 0
                        ? "after it had started"
                        : term.outageMillis() + " ms after the last sign of "
                                + terms.get(terms.size() - 2).leader() + " as leader";
        return new ClusterEvent(
                EventKind.ELECTION,
                "master/" + term.leader(),
                "Master " + term.leader() + " was elected in term " + term.term() + ", " + when + ".",
                false);
    }

    /**
     * A failed or cancelled job is recorded as soon as the cause is known, because its cleanup may wait a long time for
     * a worker. A job that may have published is recorded when it ends, because it can still succeed.
     */
    private static @Nullable ClusterEvent end(Job job, Event.JobStateChanged moved) {
        if (moved.to() == JobState.SUCCEEDED) {
            return of(job, EventKind.JOB_SUCCEEDED, "succeeded");
        }
        boolean waitsForEnd = PublicationStatus.wasAttempted(job);
        return (waitsForEnd ? job.failureCause().filter(cause -> job.isEnded()) : moved.failureCause())
                .map(cause -> cause.kind() == FailureCause.Kind.CANCELLED
                        ? of(job, EventKind.JOB_CANCELLED, "was " + cause.describe())
                        : of(job, EventKind.JOB_FAILED, "failed: " + cause.describe()))
                .orElse(null);
    }

    static ClusterEvent of(Job job, EventKind kind, String what) {
        return new ClusterEvent(kind, "job/" + job, job + " (" + job.spec().title() + ") " + what + ".", false);
    }

    private static ClusterEvent of(WorkerId worker, EventKind kind, String what) {
        return new ClusterEvent(kind, "worker/" + worker, "Worker " + worker + " " + what + ".", false);
    }
}
