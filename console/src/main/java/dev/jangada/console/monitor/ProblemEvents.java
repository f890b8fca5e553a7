package dev.jangada.console.monitor;

import dev.jangada.core.command.ClusterEvent;
import dev.jangada.core.command.EventKind;
import dev.jangada.core.state.Journal;
import dev.jangada.protocol.v1.Problem;
import java.util.ArrayList;
import java.util.EnumMap;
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

    /**
     * The text of the end event for each kind of problem that the core cannot detect itself. A hot key has no end
     * event.
     */
    private static final Map<EventKind, String> ENDS = new EnumMap<>(Map.of(
            EventKind.MASTER_DOWN,
            "Master %s is no longer missing.",
            EventKind.MASTER_BEHIND,
            "Master %s is no longer reported as behind.",
            EventKind.DISK_SLOW,
            "The disk of %s is no longer reported as slow.",
            EventKind.DISK_FULL,
            "The disk of %s is no longer reported as full.",
            EventKind.NO_WORKERS,
            "A worker is available again.",
            EventKind.WORKER_FLAPPING,
            "Worker %s is no longer flapping.",
            EventKind.WORKER_EXCLUDED,
            "Worker %s is no longer excluded.",
            EventKind.JOB_WAITING,
            "%s is no longer waiting.",
            EventKind.JOB_SKEWED,
            "",
            EventKind.CERTIFICATE_EXPIRING,
            "The certificate of %s is no longer reported as expiring."));

    static {
        ENDS.put(EventKind.CLOCK_WRONG, "The clock of %s is no longer reported as wrong.");
        ENDS.put(EventKind.LINK_DOWN, "The links of %s are no longer reported as down.");
        ENDS.put(EventKind.JOB_STALLED, "%s is no longer reported as stalled.");
    }

    private record Change(EventKind kind, String subject, boolean isResolved) {}

    /**
     * The changes seen by the previous check. A change needs two consecutive checks, so one late response causes no
     * event.
     */
    private Set<Change> suspected = Set.of();

    /** Returns the events to record, given the complete list of current problems. */
    List<ClusterEvent> update(List<Problem> problems, Journal journal) {
        Map<Change, String> changes = new LinkedHashMap<>();
        ENDS.forEach((kind, end) -> {
            Set<String> open = open(journal, kind);
            Set<String> ended = new TreeSet<>(open);
            for (Problem problem : problems) { // A subject can have several problems of one kind.
                if (problem.getKind().equals(kind.name())) {
                    ended.remove(problem.getSubject());
                    if (!open.contains(problem.getSubject())) {
                        changes.put(new Change(kind, problem.getSubject(), false), problem.getMessage());
                    }
                }
            }
            if (!end.isEmpty()) {
                ended.forEach(subject -> changes.put(
                        new Change(kind, subject, true), end.formatted(subject.substring(subject.indexOf('/') + 1))));
            }
        });
        List<ClusterEvent> events = new ArrayList<>();
        changes.forEach((change, text) -> {
            if (suspected.contains(change) && events.size() < MAX_EVENTS_PER_UPDATE) {
                events.add(new ClusterEvent(change.kind, change.subject, text, change.isResolved));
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
