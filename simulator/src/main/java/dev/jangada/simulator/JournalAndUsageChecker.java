package dev.jangada.simulator;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Journal;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the journal, the slot usage and the drained workers against an independent model built from the events. */
final class JournalAndUsageChecker {
    private static final Set<EventKind> COMPARED = EnumSet.of(
            EventKind.ELECTION,
            EventKind.WORKER_LOST,
            EventKind.JOB_SUCCEEDED,
            EventKind.JOB_FAILED,
            EventKind.JOB_CANCELLED,
            EventKind.OPERATION);

    private final Simulation sim;
    private final Map<JobId, String> submitters = new HashMap<>();
    private final Map<AttemptId, Long> started = new HashMap<>();
    private final Map<String, Long> slotMillis = new HashMap<>();
    private final Map<WorkerId, String> unfencedProcesses = new HashMap<>();
    private final Set<WorkerId> drained = new HashSet<>();
    /** Jobs that have had a PUBLISH attempt. */
    private final Set<JobId> publishers = new HashSet<>();

    private long sequence;
    private long now;

    JournalAndUsageChecker(Simulation sim) {
        this.sim = sim;
    }

    /** Processes the decisions of one entry, and compares the model with the state after that entry. */
    void record(List<Decision> decisions, ClusterState state) {
        now = state.timeMillis();
        List<String> expected = new ArrayList<>();
        for (Decision decision : decisions) {
            for (Event event : decision.events()) {
                expectJournalEntry(event, expected);
                if (event instanceof Event.AttemptAssigned assigned
                        && assigned.attempt().task().kind() == TaskKind.PUBLISH) {
                    publishers.add(assigned.attempt().task().job());
                }
                charge(event);
                watchWorkers(event);
            }
            if (decision.reply() instanceof Reply.WorkerAccepted accepted
                    && drained.contains(accepted.worker().worker())) {
                sim.cover(Coverage.DRAINED_REGISTERED_AGAIN);
            }
        }
        List<String> recorded = state.journal().entries().tailMap(sequence, false).values().stream()
                .map(Journal.Entry::event)
                .filter(event -> COMPARED.contains(event.kind()))
                .map(event -> event.kind() + " " + event.subject())
                .toList();
        sequence = state.journal().lastSequence();
        if (!recorded.equals(expected)) {
            throw new Violation(
                    SimCheck.JOURNAL_RECORDS_ONCE, "the journal got " + recorded + " instead of " + expected);
        }
        Map<String, Long> charged = new HashMap<>();
        state.usage().rows().forEach(row -> charged.merge(row.account().submitter(), row.slotMillis(), Long::sum));
        if (!charged.equals(slotMillis)) {
            throw new Violation(SimCheck.SLOT_TIME_ADDS_UP, charged + " were charged instead of " + slotMillis);
        }
    }

    private void expectJournalEntry(Event event, List<String> expected) {
        if (event instanceof Event.TermBegan term) {
            expected.add("ELECTION master/" + term.leader());
        } else if (event instanceof Event.WorkerSuspected lost) {
            expected.add("WORKER_LOST worker/" + lost.worker().worker());
        } else if (event instanceof Event.WorkerFenced fenced && !fenced.wasSuspected()) {
            expected.add("WORKER_LOST worker/" + fenced.worker().worker());
        } else if (event instanceof Event.JobSuspended suspended) {
            expected.add((suspended.failure().isPresent() ? "JOB_FAILED" : "OPERATION") + " job/" + suspended.job());
        } else if (event instanceof Event.JobResumed || event instanceof Event.ResumeRefused) {
            expected.add("OPERATION job/" + ((Event.OfSuspension) event).job());
        } else if (event instanceof Event.EventRecorded recorded) {
            expected.add("OPERATION " + recorded.observation().subject());
            sim.cover(Coverage.EVENT_RECORDED);
        } else if (event instanceof Event.JobStateChanged moved) {
            boolean waitsForEnd = publishers.contains(moved.job());
            if (moved.to() == JobState.SUCCEEDED) {
                expected.add("JOB_SUCCEEDED job/" + moved.job());
            } else if (moved.to() == (waitsForEnd ? JobState.FAILED : JobState.FAILING)) {
                expected.add("JOB_FAILED job/" + moved.job());
            } else if (moved.to() == (waitsForEnd ? JobState.CANCELLED : JobState.CANCELLING)) {
                expected.add("JOB_CANCELLED job/" + moved.job());
            }
        }
    }

    private void charge(Event event) {
        if (event instanceof Event.JobSubmitted submitted) {
            submitters.put(
                    submitted.job(),
                    sim.plan(submitted.spec().name()).spec().origin().submitter());
        } else if (event instanceof Event.AttemptStarted start) {
            started.put(start.attempt(), now);
        } else if (event instanceof Event.AttemptCommitted end) {
            ended(end.attempt(), end.statistics().runMillis());
        } else if (event instanceof Event.AttemptFailed end) {
            ended(end.attempt(), 0);
        } else if (event instanceof Event.AttemptLost end) {
            ended(end.attempt(), 0);
        } else if (event instanceof Event.AttemptSuspected end) {
            ended(end.attempt(), 0);
        } else if (event instanceof Event.AttemptStopped end) {
            ended(end.attempt(), 0);
        }
    }

    private void ended(AttemptId attempt, long measuredMillis) {
        long millis = measuredMillis > 0 ? measuredMillis : now - started.getOrDefault(attempt, now);
        if (millis > 0) {
            slotMillis.merge(submitters.getOrDefault(attempt.task().job(), ""), millis, Long::sum);
        }
    }

    private void watchWorkers(Event event) {
        if (event instanceof Event.WorkerRegistered joined) {
            WorkerId id = joined.worker().worker();
            boolean isSame = joined.incarnation().equals(unfencedProcesses.put(id, joined.incarnation()));
            boolean wasDrained = drained.remove(id);
            SimCheck.DRAINED_STAYS_DRAINED.require(
                    !wasDrained || !isSame, id + " is active again without having been resumed");
        } else if (event instanceof Event.WorkerReturned returned) {
            unfencedProcesses.put(returned.worker().worker(), returned.incarnation());
        } else if (event instanceof Event.WorkerFenced fenced) {
            unfencedProcesses.remove(fenced.worker().worker());
        } else if (event instanceof Event.WorkerRetired gone && unfencedProcesses.containsKey(gone.worker())) {
            drained.add(gone.worker());
        } else if (event instanceof Event.WorkerResumed resumed && drained.remove(resumed.worker())) {
            sim.cover(Coverage.DRAINED_RESUMED);
        }
    }
}
