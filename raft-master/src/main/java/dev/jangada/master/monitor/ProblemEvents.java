package dev.jangada.master.monitor;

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
 * Turns the problems of each moment into events: one when a condition begins, and one when it is over. Which are open is read from
 * the journal, so a new leader repeats none and ends those of the old one. Not thread-safe.
 */
final class ProblemEvents {
    private static final int MAX_EVENTS_PER_UPDATE = 50;

    /** The kinds that the core can't know of, and how their ends are told; a hot key has no end. */
    private static final Map<EventKind, String> ENDS = new EnumMap<>(Map.of(
            EventKind.MASTER_DOWN,
            "Master %s is not missing any more.",
            EventKind.MASTER_BEHIND,
            "Master %s is not reported as behind any more.",
            EventKind.DISK_SLOW,
            "The disk of %s is not reported as slow any more.",
            EventKind.DISK_FULL,
            "The disk of %s is not reported as full any more.",
            EventKind.NO_WORKERS,
            "A worker takes tasks.",
            EventKind.WORKER_FLAPPING,
            "Worker %s does not flap any more.",
            EventKind.WORKER_EXCLUDED,
            "Worker %s is not excluded any more.",
            EventKind.JOB_WAITING,
            "%s waits no longer.",
            EventKind.JOB_SKEWED,
            "",
            EventKind.CERTIFICATE_ENDING,
            "The certificate of %s is not reported as ending any more."));

    static {
        ENDS.put(EventKind.LINK_DOWN, "No link of %s is reported as down any more.");
        ENDS.put(EventKind.JOB_STALLED, "%s is not reported as stalled any more.");
    }

    private record Change(EventKind kind, String subject, boolean isOver) {}

    /** A change counts when two looks in a row find it: a master that is late once is not down. */
    private Set<Change> suspected = Set.of();

    /** What to record, now that {@code problems} are all there are. */
    List<ClusterEvent> update(List<Problem> problems, Journal journal) {
        Map<Change, String> changes = new LinkedHashMap<>();
        ENDS.forEach((kind, end) -> {
            Set<String> open = open(journal, kind);
            for (Problem problem : problems) {
                if (problem.getKind().equals(kind.name()) && !open.remove(problem.getSubject())) {
                    changes.put(new Change(kind, problem.getSubject(), false), problem.getSentence());
                }
            }
            if (!end.isEmpty()) {
                open.forEach(subject -> changes.put(
                        new Change(kind, subject, true), end.formatted(subject.substring(subject.indexOf('/') + 1))));
            }
        });
        List<ClusterEvent> events = new ArrayList<>();
        changes.forEach((change, text) -> {
            if (suspected.contains(change) && events.size() < MAX_EVENTS_PER_UPDATE) {
                events.add(new ClusterEvent(change.kind, change.subject, text, change.isOver));
            }
        });
        suspected = changes.keySet();
        return events;
    }

    private static Set<String> open(Journal journal, EventKind kind) {
        Set<String> open = new TreeSet<>();
        for (Journal.Entry entry : journal.entries(kind).values()) {
            if (entry.event().isOver()) {
                open.remove(entry.event().subject());
            } else {
                open.add(entry.event().subject());
            }
        }
        return open;
    }
}
