package dev.jangada.master.ratis;

import dev.jangada.master.replication.LeadershipListener;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records leadership notifications with their times. */
public final class LeadershipLog implements LeadershipListener {
    private final List<Entry> entries = new CopyOnWriteArrayList<>();

    /** One notification. {@code term} is the term that began, or 0 if the leadership ended. */
    public record Entry(long term, long outageMillis, long atNanos) {}

    @Override
    public void leading(long term, long outageMillis) {
        entries.add(new Entry(term, outageMillis, System.nanoTime()));
    }

    @Override
    public void notLeading() {
        entries.add(new Entry(0, 0, System.nanoTime()));
    }

    List<Entry> entries() {
        return entries;
    }

    public Entry last() {
        return entries.get(entries.size() - 1);
    }
}
