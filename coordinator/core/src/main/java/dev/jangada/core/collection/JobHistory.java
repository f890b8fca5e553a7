package dev.jangada.core.collection;

import dev.jangada.core.Limits;
import dev.jangada.core.event.HistoryEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A job's bounded history: its first entries, its last entries, and the number dropped in between. Owned by its
 * job.
 */
public final class JobHistory {
    private final ArrayList<HistoryEntry> head = new ArrayList<>();
    private final ArrayDeque<HistoryEntry> tail = new ArrayDeque<>();
    private long dropped;

    public static JobHistory of(List<HistoryEntry> entries, long dropped) {
        JobHistory history = new JobHistory();
        entries.forEach(history::add);
        history.dropped = dropped;
        return history;
    }

    public void add(HistoryEntry entry) {
        if (head.size() < Limits.HISTORY_HEAD) {
            head.add(entry);
            return;
        }
        if (tail.size() == Limits.HISTORY_TAIL) {
            tail.removeFirst();
            dropped++;
        }
        tail.addLast(entry);
    }

    public List<HistoryEntry> entries() {
        List<HistoryEntry> all = new ArrayList<>(head);
        all.addAll(tail);
        return all;
    }

    public int size() {
        return head.size() + tail.size();
    }

    /** Returns a copy with only the last {@code count} entries. */
    public JobHistory last(int count) {
        int more = Math.max(0, size() - count);
        return of(entries().subList(more, size()), dropped + more);
    }

    public long dropped() {
        return dropped;
    }
}
