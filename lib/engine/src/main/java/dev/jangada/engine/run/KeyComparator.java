package dev.jangada.engine.run;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntBinaryOperator;

/**
 * Orders encoded keys in sorts and merges. Prefer {@link #BYTES} with an encoding that preserves the order, which is
 * several times as fast as any other comparator.
 */
@FunctionalInterface
public interface KeyComparator {
    /** Compares keys as unsigned bytes. */
    KeyComparator BYTES = (a, aOffset, aLength, b, bOffset, bLength) ->
            Arrays.compareUnsigned(a, aOffset, aOffset + aLength, b, bOffset, bOffset + bLength);

    /** Returns a negative number, zero or a positive number if the first key is less, equal or greater. */
    int compare(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength);

    /** Returns whether this is {@link #BYTES}. */
    default boolean isByBytes() {
        return equals(BYTES);
    }

    /**
     * Sorts the first {@code count} ids of records, which are in insertion order. The default is stable. Another
     * algorithm must be deterministic. It is not called for {@link #BYTES}.
     */
    default void sort(int[] ids, int count, IntBinaryOperator order) {
        int[] sorted = Arrays.stream(ids, 0, count)
                .boxed()
                .sorted(order::applyAsInt)
                .mapToInt(Integer::intValue)
                .toArray();
        System.arraycopy(sorted, 0, ids, 0, count);
    }

    /** Merges cursors that are sorted in this order and have not been advanced. Equal keys keep the cursors' order. */
    default RecordCursor merge(List<? extends RecordCursor> inputs) {
        return isByBytes() || inputs.size() < 2 ? MergeCursor.of(inputs) : new ComparatorMergeCursor(inputs, this);
    }
}
