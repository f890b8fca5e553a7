package dev.jangada.core.state;

import dev.jangada.core.Limits;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.journal.EventKind;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The log of cluster events. It keeps events for {@link Limits#JOURNAL_RETENTION_MILLIS}, and at most
 * {@link Limits#EVENTS_PER_KIND} of each kind.
 *
 * <p>It is replicated, so an event has the same sequence number on all masters. Owned by its {@link ClusterState}.
 */
public final class Journal {
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final Map<EventKind, NavigableMap<Long, Entry>> byKind = new EnumMap<>(EventKind.class);

    /**
     * An event with its sequence number and time.
     *
     * @param sequence starts at 1
     * @param timeMillis the log time; never less than that of the previous entry
     */
    public record Entry(long sequence, long timeMillis, ClusterEvent event) {}

    /** Returns all entries by sequence number. */
    public NavigableMap<Long, Entry> entries() {
        return Collections.unmodifiableNavigableMap(entries);
    }

    /** Returns the entries of one kind by sequence number. */
    public NavigableMap<Long, Entry> entries(EventKind kind) {
        return Collections.unmodifiableNavigableMap(byKind.getOrDefault(kind, Collections.emptyNavigableMap()));
    }

    /** Returns the sequence number of the latest entry, which is never dropped, or 0 if there is none. */
    public long lastSequence() {
        return entries.isEmpty() ? 0 : entries.lastKey();
    }

    void add(long timeMillis, ClusterEvent event) {
        put(new Entry(lastSequence() + 1, timeMillis, event));
        if (ofKind(event.kind()).size() > Limits.EVENTS_PER_KIND) {
            drop(ofKind(event.kind()).firstEntry().getValue());
        }
        while (timeMillis - entries.firstEntry().getValue().timeMillis() > Limits.JOURNAL_RETENTION_MILLIS) {
            drop(entries.firstEntry().getValue());
        }
    }

    void put(Entry entry) {
        entries.put(entry.sequence(), entry);
        ofKind(entry.event().kind()).put(entry.sequence(), entry);
    }

    private void drop(Entry entry) {
        entries.remove(entry.sequence());
        ofKind(entry.event().kind()).remove(entry.sequence());
    }

    private NavigableMap<Long, Entry> ofKind(EventKind kind) {
        return byKind.computeIfAbsent(kind, first -> new TreeMap<>());
    }

    /** Returns whether the entries are in time order, within the limits and all indexed by kind. */
    boolean isConsistent() {
        long time = Long.MIN_VALUE;
        for (Entry entry : entries.values()) {
            if (entry.timeMillis() < time) {
                return false;
            }
            time = entry.timeMillis();
        }
        int indexed = 0;
        for (NavigableMap<Long, Entry> kind : byKind.values()) {
            if (kind.size() > Limits.EVENTS_PER_KIND) {
                return false;
            }
            indexed += kind.size();
        }
        return indexed == entries.size()
                && (indexed == 0
                        || time - entries.firstEntry().getValue().timeMillis() <= Limits.JOURNAL_RETENTION_MILLIS);
    }
}
