package dev.jangada.master.text;

import dev.jangada.core.access.Grant;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.journal.JobChange;
import dev.jangada.core.journal.Observation;
import java.util.List;

/** Describes the entries of the cluster's journal. Thread-safe. */
public final class JournalText {

    private JournalText() {}

    /** Returns one or more sentences about an event. */
    public static String of(ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.Elected it -> elected(it);
            case ClusterEvent.FormatRaised it -> "The masters have agreed on log format " + it.format() + ".";
            case ClusterEvent.OfJob it -> ofJob(CauseText.PLAIN, it);
            case ClusterEvent.WorkerJoined it ->
                "Worker " + it.worker().worker() + (it.hasReturned() ? " returned" : " joined") + " in epoch "
                        + it.worker().epoch() + ".";
            case ClusterEvent.WorkerLost it -> "Worker " + it.worker() + " was lost: " + CauseText.of(it.loss()) + ".";
            case ClusterEvent.WorkerDrained it ->
                "Worker " + it.worker()
                        + (it.isFinished()
                                ? " is drained: nothing needs it any more."
                                : " is draining" + (it.user().isEmpty() ? "" : " at the request of " + it.user())
                                        + ": it gets no new tasks.");
            case ClusterEvent.WorkerResumed it -> "Worker " + it.worker() + " gets tasks again.";
            case ClusterEvent.AccessChanged it ->
                it.operator() + (it.isGiven() ? " has granted: " : " has revoked: ") + of(it.grant()) + ".";
            case ClusterEvent.Observed it -> of(it.observation());
        };
    }

    /** Returns one or more sentences about an observation. */
    public static String of(Observation observation) {
        return switch (observation) {
            case Observation.ProblemBegan it -> it.diagnosis();
            case Observation.ProblemEnded it -> problemEnded(it);
            case Observation.CallsRefused it -> callsRefused(it);
            case Observation.Outage it -> outage(it);
            case Observation.MastersChanged it ->
                "The masters are now " + String.join(", ", it.to()) + "; they were " + String.join(", ", it.from())
                        + ".";
            case Observation.TransferRequested it -> transferRequested(it);
            case Observation.LeaderStopping it ->
                "Master " + it.leader() + " is shutting down and transfers leadership.";
            case Observation.Revoked it -> it.user() + " has revoked " + it.holder() + ".";
        };
    }

    /** Returns a clause that says what a grant allows. */
    public static String of(Grant grant) {
        return grant.user() + " may "
                + switch (grant.right()) {
                    case READ, WRITE -> grant.right().word() + " " + grant.location();
                    case TRUST -> "run code that workers cannot confine";
                    case ALL -> "name any path and run any code";
                };
    }

    private static String elected(ClusterEvent.Elected event) {
        String when;
        if (event.previousLeader().isEmpty()) {
            when = "as the first leader";
        } else if (event.outageMillis() == 0) {
            when = "after it had started";
        } else {
            when = event.outageMillis() + " ms after the last sign of " + event.previousLeader() + " as leader";
        }
        return "Master " + event.leader() + " was elected in term " + event.term() + ", " + when + ".";
    }

    private static String ofJob(CauseText causes, ClusterEvent.OfJob event) {
        String title = event.name() + (event.submitter().isEmpty() ? "" : ", of " + event.submitter());
        return Phrases.sentence(event.job() + " (" + title + ") "
                + switch (event.change()) {
                    case JobChange.Submitted _ -> "was submitted";
                    case JobChange.Succeeded _ -> "succeeded";
                    case JobChange.Stopped it ->
                        (it.cause().isCancellation() ? "was " : "failed: ") + causes.of(it.cause());
                    case JobChange.SuspensionChanged it -> ResumeText.of(it.change(), causes);
                });
    }

    private static String problemEnded(Observation.ProblemEnded problem) {
        String id = problem.subject().substring(problem.subject().indexOf('/') + 1);
        return switch (problem.kind()) {
            case MASTER_UNREACHABLE -> "Master " + id + " is no longer unreachable.";
            case MASTER_BEHIND -> "Master " + id + " is no longer reported as behind.";
            case DISK_SLOW -> "The disk of " + id + " is no longer reported as slow.";
            case DISK_FULL -> "The disk of " + id + " is no longer reported as full.";
            case NO_WORKERS -> "A worker is available again.";
            case WORKER_FLAPPING -> "Worker " + id + " is no longer flapping.";
            case WORKER_EXCLUDED -> "Worker " + id + " is no longer excluded.";
            case JOB_WAITING -> id + " is no longer waiting.";
            case CERTIFICATE_EXPIRING -> "The certificate of " + id + " is no longer reported as expiring.";
            case CLOCK_WRONG -> "The clock of " + id + " is no longer reported as wrong.";
            case LINK_DOWN -> "The links of " + id + " are no longer reported as down.";
            case JOB_STALLED -> id + " is no longer reported as stalled.";
            default -> "The problem of " + id + " is over."; // The console ends no problem of another kind.
        };
    }

    private static String outage(Observation.Outage outage) {
        List<String> masters = outage.masters();
        return "The cluster had no leader for "
                + (outage.millis() == 0 ? "an unknown time" : Phrases.duration(outage.millis()))
                + (masters.isEmpty()
                        ? ", although no master was seen to be down."
                        : ": " + Phrases.and(masters) + (masters.size() == 1 ? " was" : " were")
                                + " down or unreachable.");
    }

    private static String callsRefused(Observation.CallsRefused calls) {
        boolean isOne = calls.count() == 1;
        return (isOne ? "A call was" : calls.count() + " calls were") + " refused by "
                + calls.subject().replace('/', ' ') + " within the last minute (" + calls.reason() + ")"
                + (isOne ? ": " : "; the last: ") + calls.example() + ".";
    }

    private static String transferRequested(Observation.TransferRequested request) {
        return "Master " + request.leader() + " was asked" + (request.user().isEmpty() ? "" : " by " + request.user())
                + " to transfer leadership to " + (request.to().isEmpty() ? "another master" : request.to()) + ".";
    }
}
