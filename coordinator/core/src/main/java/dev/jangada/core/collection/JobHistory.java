package dev.jangada.core.collection;

import dev.jangada.core.Limits;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A job's bounded history: its first entries, its last entries, and the number dropped in between. Owned by its
 * job.
 */
public final class JobHistory {
    /** The approximate heap size of an entry that names a state, a step or a task. */
    private static final long ENTRY_BYTES = 192;

    /** What an entry adds if it names an attempt, a worker and a cause. */
    private static final long DETAIL_BYTES = 320;

    private static final long MAP_INDEX_BYTES = 20;

    private final ArrayList<HistoryEntry> head = new ArrayList<>();
    private final ArrayDeque<HistoryEntry> tail = new ArrayDeque<>();
    private long dropped;
    private long stateBytes;

    public static JobHistory of(List<HistoryEntry> entries, long dropped) {
        JobHistory history = new JobHistory();
        entries.forEach(history::add);
        history.dropped = dropped;
        return history;
    }

    public void add(HistoryEntry entry) {
        stateBytes += bytesOf(entry.event());
        if (head.size() < Limits.HISTORY_HEAD) {
            head.add(entry);
            return;
        }
        if (tail.size() == Limits.HISTORY_TAIL) {
            stateBytes -= bytesOf(tail.removeFirst().event());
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

    /** Returns the estimated heap size. */
    public long stateBytes() {
        return stateBytes;
    }

    /** A character takes up to two bytes. */
    private static long bytesOf(JobHistoryEvent event) {
        long detailed = ENTRY_BYTES + DETAIL_BYTES;
        if (event instanceof JobHistoryEvent.AttemptEnded ended) {
            return detailed + 2L * ended.cause().error().length();
        } else if (event instanceof JobHistoryEvent.OutputsLost lost) {
            return detailed
                    + 2L * lost.cause().error().length()
                    + MAP_INDEX_BYTES * lost.maps().size();
        } else if (event instanceof JobHistoryEvent.ReduceOutputLost lost) {
            return detailed + 2L * lost.cause().error().length();
        } else if (event instanceof JobHistoryEvent.UploadFailed failed) {
            return detailed + 2L * failed.error().length();
        } else if (event instanceof JobHistoryEvent.RecordSkipped skipped) {
            return detailed + 2L * skipped.where().length();
        }
        return event instanceof JobHistoryEvent.SpeculationStarted ? detailed : ENTRY_BYTES;
    }
}
