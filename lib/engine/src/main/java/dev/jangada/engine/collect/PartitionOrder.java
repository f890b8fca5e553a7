package dev.jangada.engine.collect;

import dev.jangada.engine.run.KeyComparator;
import java.util.Arrays;
import java.util.function.IntBinaryOperator;

/** Orders record ids by partition, and by key within each partition. Its arrays are reused. Owned by one thread. */
final class PartitionOrder {

    /** Memory for each id during a sort, including the sorter's scratch space. */
    static final int BYTES_PER_ID = Integer.BYTES + KeySorter.SCRATCH_PER_ID;

    private final KeySorter sorter = new KeySorter();
    private int[] starts = new int[1];
    private int[] ids = new int[0];

    /** Sets the number of partitions. */
    void reset(int partitions) {
        if (starts.length != partitions + 1) {
            starts = new int[partitions + 1];
        }
    }

    /** Releases the arrays. */
    void shrink() {
        ids = new int[0];
        sorter.shrink();
    }

    /** Sorts the ids from 0 to {@code count - 1}, given the partition of each. */
    void sort(int count, int[] partitionOf, SortKeys keys) {
        scatter(count, partitionOf);
        for (int partition = 0; partition + 1 < starts.length; partition++) {
            if (!keys.areSorted(ids, starts[partition], starts[partition + 1])) {
                sorter.sort(ids, starts[partition], starts[partition + 1], keys);
            }
        }
    }

    /** Sorts the ids with the algorithm of a custom comparator. {@code byKey} compares the keys of two ids. */
    void sortBy(int count, int[] partitionOf, IntBinaryOperator byKey, KeyComparator comparator) {
        scatter(count, partitionOf);
        Arrays.setAll(ids, id -> id);
        comparator.sort(
                ids,
                count,
                (a, b) -> partitionOf[a] == partitionOf[b] ? byKey.applyAsInt(a, b) : partitionOf[a] - partitionOf[b]);
    }

    private void scatter(int count, int[] partitionOf) {
        if (ids.length < count) {
            ids = new int[Math.max(KeySorter.withSpare(count), Math.min(ids.length * 2, 1 << 20))];
        }
        int partitions = starts.length - 1;
        Arrays.fill(starts, 0);
        for (int id = 0; id < count; id++) {
            starts[partitionOf[id]]++;
        }
        int sum = 0;
        for (int partition = 0; partition < partitions; partition++) {
            int size = starts[partition];
            starts[partition] = sum;
            sum += size;
        }
        for (int id = 0; id < count; id++) {
            ids[starts[partitionOf[id]]++] = id;
        }
        // Each start has advanced to the start of the next partition. Shift them back.
        System.arraycopy(starts, 0, starts, 1, partitions);
        starts[0] = 0;
    }

    /** Returns the index of a partition's first id. The partition ends at {@code start(partition + 1)}. */
    int start(int partition) {
        return starts[partition];
    }

    /** Returns the sorted ids. The next sort reuses the array. */
    int[] ids() {
        return ids;
    }

    /** Returns the id at an index of the sorted order. */
    int id(int index) {
        return ids[index];
    }
}
