package dev.jangada.simulator.model;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/**
 * The persistent Raft state of a master: term, vote, log and snapshot. Log entries that were not synced can be lost in
 * a crash.
 */
public final class RaftDisk {
    private final ArrayList<RaftEntry> log = new ArrayList<>();
    private long base;
    private long baseTerm;
    private ByteString snapshot = ByteString.EMPTY;
    private long synced;
    /** The term and the vote are durable as soon as they are set. */
    public long term;

    public int votedFor = -1;

    public long lastIndex() {
        return base + log.size();
    }

    public long lastTerm() {
        return log.isEmpty() ? baseTerm : log.get(log.size() - 1).term();
    }

    /** Returns the index of the last entry in the snapshot, or 0 if there is no snapshot. */
    public long base() {
        return base;
    }

    public long baseTerm() {
        return baseTerm;
    }

    public ByteString snapshot() {
        return snapshot;
    }

    public long synced() {
        return synced;
    }

    /** Returns the term of an entry in the log or of the snapshot's last entry, or -1 for any other index. */
    public long termAt(long index) {
        if (index == base) {
            return baseTerm;
        }
        return index < base || index > lastIndex() ? -1 : entry(index).term();
    }

    public RaftEntry entry(long index) {
        return log.get((int) (index - base - 1));
    }

    /** Returns a copy of at most {@code limit} entries, starting at {@code first}. */
    public List<RaftEntry> from(long first, int limit) {
        int at = (int) (first - base - 1);
        return List.copyOf(log.subList(at, Math.min(log.size(), at + limit)));
    }

    public void append(RaftEntry entry) {
        log.add(entry);
    }

    /** Removes all entries after {@code index}. */
    public void truncate(long index) {
        log.subList((int) (index - base), log.size()).clear();
        synced = Math.min(synced, index);
    }

    /** Marks all entries up to {@code index} as durable. */
    public void sync(long index) {
        synced = Math.max(synced, Math.min(index, lastIndex()));
    }

    /** Replaces all entries up to {@code index} with a snapshot. */
    public void compact(long index, ByteString state) {
        long term = termAt(index);
        log.subList(0, (int) (index - base)).clear();
        baseTerm = term;
        base = index;
        snapshot = state;
        synced = Math.max(synced, index);
    }

    /** Replaces the whole log with a snapshot from the leader. */
    public void install(long index, long entryTerm, ByteString state) {
        log.clear();
        base = index;
        baseTerm = entryTerm;
        snapshot = state;
        synced = index;
    }

    /** Drops the unsynced entries, as a crash does, and returns their number. */
    public long loseUnsynced() {
        long lost = lastIndex() - synced;
        if (lost > 0) {
            truncate(synced);
        }
        return lost;
    }
}
