package dev.jangada.console.monitor;

import dev.jangada.core.journal.EventKind;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.state.Journal;
import dev.jangada.protocol.v1.Problem;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Turns the current list of problems into journal events: one when a problem starts and one when it ends.
 *
 * <p>Open problems are read from the journal, so a new leader does not repeat them and can close them. Not thread-safe.
 */
final class ProblemEvents {
    private static final int MAX_EVENTS_PER_UPDATE = 50;

    /** The kinds of problem that the core cannot detect itself. */
    private static final Set<EventKind> RECORDED = EnumSet.of(
            EventKind.MASTER_UNREACHABLE,
            EventKind.MASTER_BEHIND,
            EventKind.DISK_SLOW,
            EventKind.DISK_FULL,
            EventKind.NO_WORKERS,
            EventKind.WORKER_FLAPPING,
            EventKind.WORKER_EXCLUDED,
            EventKind.JOB_WAITING,
            EventKind.JOB_SKEWED,
            EventKind.CERTIFICATE_EXPIRING,
            EventKind.CLOCK_WRONG,
            EventKind.LINK_DOWN,
            EventKind.JOB_STALLED);

    private record Change(EventKind kind, String subject, boolean isResolved) {}

    /**
     * The changes seen by the previous check. A change needs two consecutive checks, so one late response causes no
     * event.
     */
    private Set<Change> suspected = Set.of();

    /** Returns the events to record, given the complete list of current problems. */
    List<Observation> update(List<Problem> problems, Journal journal) {
        Map<Change, Observation> changes = new LinkedHashMap<>();
        RECORDED.forEach(kind -> {
            Set<String> open = open(journal, kind);
            Set<String> ended = new TreeSet<>(open);
            for (Problem problem : problems) { // A subject can have several problems of one kind.
                if (problem.getKind().equals(kind.name())) {
                    ended.remove(problem.getSubject());
                    if (!open.contains(problem.getSubject())) {
                        changes.put(
                                new Change(kind, problem.getSubject(), false),
                                new Observation.ProblemBegan(kind, problem.getSubject(), problem.getMessage()));
                    }
                }
            }
            if (kind != EventKind.JOB_SKEWED) { // A hot key does not go away.
                ended.forEach(subject ->
                        changes.put(new Change(kind, subject, true), new Observation.ProblemEnded(kind, subject)));
            }
        });
        List<Observation> events = new ArrayList<>();
        changes.forEach((change, observation) -> {
            if (suspected.contains(change) && events.size() < MAX_EVENTS_PER_UPDATE) {
                events.add(observation);
            }
        });
        suspected = changes.keySet();
        return events;
    }

    private static Set<String> open(Journal journal, EventKind kind) {
        Set<String> open = new TreeSet<>();
        for (Journal.Entry entry : journal.entries(kind).values()) {
            if (entry.event().isResolved()) {
                open.remove(entry.event().subject());
            } else {
                open.add(entry.event().subject());
            }
        }
        return open;
    }
}
