package dev.jangada.core.state;

import dev.jangada.core.Limits;
import dev.jangada.core.command.ClusterEvent;
import dev.jangada.core.command.EventKind;
import dev.jangada.core.value.StableHash;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Keeps the cluster's events for {@link Limits#JOURNAL_RETENTION_MILLIS}, and {@link Limits#EVENTS_PER_KIND} of each kind. It is
 * replicated state, so all masters give an event the same number. Owned by its {@link ClusterState}.
 */
public final class Journal {
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final Map<EventKind, NavigableMap<Long, Entry>> byKind = new EnumMap<>(EventKind.class);

    /** The sum of the hashes of the entries, so that hashing the state need not read them. */
    private long digest;

    /**
     * Holds an event with its place.
     *
     * @param sequence counts events from 1
     * @param timeMillis by the leader's clock; never less than that of the entry before
     */
    public record Entry(long sequence, long timeMillis, ClusterEvent event) {
        private long hash() {
            return new StableHash()
                    .add(sequence)
                    .add(timeMillis)
                    .add(event.kind())
                    .add(event.subject())
                    .add(event.text())
                    .add(event.isOver())
                    .value();
        }
    }

    /** All entries, by sequence. */
    public NavigableMap<Long, Entry> entries() {
        return Collections.unmodifiableNavigableMap(entries);
    }

    /** Those of one kind, by sequence. */
    public NavigableMap<Long, Entry> entries(EventKind kind) {
        return Collections.unmodifiableNavigableMap(byKind.getOrDefault(kind, Collections.emptyNavigableMap()));
    }

    /** The sequence of the latest entry, which is never dropped; 0 before the first. */
    public long lastSequence() {
        return entries.isEmpty() ? 0 : entries.lastKey();
    }

    void add(long timeMillis, ClusterEvent event) {
        ClusterEvent bounded = new ClusterEvent(
                event.kind(),
                Limits.truncate(event.subject(), Limits.LOCATION_LENGTH),
                Limits.truncate(event.text(), Limits.REASON_LENGTH),
                event.isOver());
        put(new Entry(lastSequence() + 1, timeMillis, bounded));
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
        digest += entry.hash();
    }

    private void drop(Entry entry) {
        entries.remove(entry.sequence());
        ofKind(entry.event().kind()).remove(entry.sequence());
        digest -= entry.hash();
    }

    private NavigableMap<Long, Entry> ofKind(EventKind kind) {
        return byKind.computeIfAbsent(kind, first -> new TreeMap<>());
    }

    void addTo(StableHash hash) {
        if (!entries.isEmpty()) {
            hash.add(entries.size()).add(digest);
        }
    }

    /** Whether times grow with the sequence, the bounds are kept, and the index by kind has as many as there are. */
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
