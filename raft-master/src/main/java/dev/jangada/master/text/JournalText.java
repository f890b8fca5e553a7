package dev.jangada.master.text;

import dev.jangada.core.TypeSwitch;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.journal.JobChange;
import dev.jangada.core.journal.Observation;

/** Describes the entries of the cluster's journal. Thread-safe. */
public final class JournalText {

    private static final TypeSwitch.Expression<CauseText, ClusterEvent, String> EVENTS = new TypeSwitch.Expression<
                    CauseText, ClusterEvent, String>(ClusterEvent.class)
            .on(ClusterEvent.Elected.class, (causes, event) -> elected(event))
            .on(
                    ClusterEvent.FormatRaised.class,
                    (causes, event) -> "The masters have agreed on log format " + event.format() + ".")
            .on(ClusterEvent.OfJob.class, JournalText::ofJob)
            .on(
                    ClusterEvent.WorkerJoined.class,
                    (causes, event) ->
                            "Worker " + event.worker().worker() + (event.hasReturned() ? " returned" : " joined")
                                    + " in epoch " + event.worker().epoch() + ".")
            .on(
                    ClusterEvent.WorkerLost.class,
                    (causes, event) -> "Worker " + event.worker() + " was lost: " + CauseText.of(event.loss()) + ".")
            .on(
                    ClusterEvent.WorkerDrained.class,
                    (causes, event) -> "Worker " + event.worker()
                            + (event.isFinished()
                                    ? " is drained: nothing needs it any more."
                                    : " drains: it gets no new tasks."))
            .on(ClusterEvent.WorkerResumed.class, (causes, event) -> "Worker " + event.worker() + " gets tasks again.")
            .on(ClusterEvent.Observed.class, (causes, event) -> of(event.observation()))
            .exhaustive();

    private static final TypeSwitch.Expression<CauseText, JobChange, String> JOBS = new TypeSwitch.Expression<
                    CauseText, JobChange, String>(JobChange.class)
            .on(JobChange.Submitted.class, (causes, change) -> "was submitted")
            .on(JobChange.Succeeded.class, (causes, change) -> "succeeded")
            .on(
                    JobChange.Stopped.class,
                    (causes, change) ->
                            (change.cause().isCancellation() ? "was " : "failed: ") + causes.of(change.cause()))
            .on(JobChange.SuspensionChanged.class, (causes, change) -> ResumeText.of(change.change(), causes))
            .exhaustive();

    private static final TypeSwitch.Expression<CauseText, Observation, String> OBSERVATIONS = new TypeSwitch.Expression<
                    CauseText, Observation, String>(Observation.class)
            .on(Observation.ProblemBegan.class, (causes, seen) -> seen.diagnosis())
            .on(Observation.ProblemEnded.class, (causes, seen) -> problemEnded(seen))
            .on(Observation.CallsRefused.class, (causes, seen) -> callsRefused(seen))
            .on(
                    Observation.MastersChanged.class,
                    (causes, seen) -> "The masters are now " + String.join(", ", seen.to()) + "; they were "
                            + String.join(", ", seen.from()) + ".")
            .on(Observation.TransferRequested.class, (causes, seen) -> transferRequested(seen))
            .on(
                    Observation.LeaderStopping.class,
                    (causes, seen) -> "Master " + seen.leader() + " is shutting down and transfers leadership.")
            .on(Observation.Revoked.class, (causes, seen) -> seen.user() + " has revoked " + seen.holder() + ".")
            .exhaustive();

    private JournalText() {}

    /** Returns one or more sentences about an event. */
    public static String of(ClusterEvent event) {
        return EVENTS.apply(CauseText.PLAIN, event);
    }

    /** Returns one or more sentences about an observation. */
    public static String of(Observation observation) {
        return OBSERVATIONS.apply(CauseText.DETAILED, observation);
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
        return Phrases.sentence(event.job() + " (" + title + ") " + JOBS.apply(causes, event.change()));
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
