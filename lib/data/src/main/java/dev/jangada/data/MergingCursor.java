package dev.jangada.data;

import dev.jangada.storage.StorageException;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Merges the tables of several runs by key, and returns the newest value of each key. Owned by one thread. */
final class MergingCursor implements ObjectCursor {
    private final List<TableReader> tables;
    private final HashPartition partition;
    private final PriorityQueue<Head> heads = new PriorityQueue<>(
            Comparator.comparing((Head head) -> head.object().key()).thenComparingInt(head -> -head.table()));
    private boolean hasBegun;

    private record Head(StoredObject object, int table) {}

    /** Creates a cursor over tables that are ordered from oldest to newest. Keys outside the partition are skipped. */
    MergingCursor(List<TableReader> tables, HashPartition partition) {
        this.tables = tables;
        this.partition = partition;
    }

    @Override
    public @Nullable StoredObject next() throws StorageException {
        if (!hasBegun) {
            hasBegun = true;
            for (int table = 0; table < tables.size(); table++) {
                advance(table);
            }
        }
        Head newest = heads.poll();
        if (newest == null) {
            return null;
        }
        while (!heads.isEmpty()
                && heads.element().object().key().equals(newest.object().key())) {
            advance(heads.remove().table());
        }
        advance(newest.table());
        return newest.object();
    }

    private void advance(int table) throws StorageException {
        TableReader reader = tables.get(table);
        for (StoredObject object = reader.next(); object != null; object = reader.next()) {
            if (partition.contains(object.key())) {
                heads.add(new Head(object, table));
                return;
            }
        }
    }

    @Override
    public void close() throws StorageException {
        TableReader.closeAll(tables);
    }
}
