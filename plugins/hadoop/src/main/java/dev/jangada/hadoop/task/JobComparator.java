package dev.jangada.hadoop.task;

import dev.jangada.engine.run.KeyComparator;
import java.util.function.IntBinaryOperator;
import org.apache.hadoop.io.RawComparator;
import org.apache.hadoop.util.IndexedSortable;
import org.apache.hadoop.util.QuickSort;

/**
 * Sorts with a job's own comparator. It runs Hadoop's sort on the records in Hadoop's order, newest first. Equal keys
 * of a single map task then end up in the same order as in Hadoop, which shows in the output of programs such as
 * {@code grep}.
 */
final class JobComparator implements KeyComparator {
    private final RawComparator<?> keys;

    JobComparator(RawComparator<?> keys) {
        this.keys = keys;
    }

    @Override
    public int compare(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength) {
        return keys.compare(a, aOffset, aLength, b, bOffset, bLength);
    }

    @Override
    public void sort(int[] ids, int count, IntBinaryOperator order) {
        IndexedSortable records = new IndexedSortable() {
            @Override
            public int compare(int i, int j) {
                return order.applyAsInt(ids[i], ids[j]);
            }

            @Override
            public void swap(int i, int j) {
                int id = ids[i];
                ids[i] = ids[j];
                ids[j] = id;
            }
        };
        for (int i = 0; i < count / 2; i++) {
            records.swap(i, count - 1 - i);
        }
        if (count > 0) {
            new QuickSort().sort(records, 0, count);
        }
    }
}
