package dev.jangada.tables.csv;

import dev.jangada.api.internal.KeyBytes;
import org.jspecify.annotations.Nullable;

/**
 * Maps the short texts of one column to their immutable values. Dates, categories and quantities have few distinct texts,
 * and a lookup costs less than parsing and allocating them. A full cache takes no more entries. Owned by one thread.
 */
final class ValueCache {
    /** A key is the text, padded with zeros to two words, with the length in the last byte. */
    static final int MAX_TEXT_BYTES = 2 * Long.BYTES - 1;

    private static final int MIN_SLOTS = 16;

    private static final long MIX_1 = 0x9E3779B97F4A7C15L; // 2^64 / golden ratio
    private static final long MIX_2 = 0xC2B2AE3D27D4EB4FL; // the second prime of xxHash64

    private final int maxSize;
    private long[] keys = new long[2 * MIN_SLOTS];
    private @Nullable Object[] values = new Object[MIN_SLOTS];
    private int size;

    ValueCache(int maxSize) {
        this.maxSize = maxSize;
    }

    boolean isFull() {
        return size >= maxSize;
    }

    /** Returns the value of a text of at most {@link #MAX_TEXT_BYTES}, or null. */
    @Nullable
    Object get(byte[] bytes, int offset, int length) {
        return values[slot(KeyBytes.word(bytes, offset, length), secondWord(bytes, offset, length))];
    }

    /** Adds the value of a text that {@link #get} did not find. */
    void put(byte[] bytes, int offset, int length, Object value) {
        if (isFull()) {
            return;
        }
        insert(KeyBytes.word(bytes, offset, length), secondWord(bytes, offset, length), value);
        if (++size > values.length / 4) { // A sparse table rarely needs a second probe.
            grow();
        }
    }

    private static long secondWord(byte[] bytes, int offset, int length) {
        return KeyBytes.word(bytes, offset + Long.BYTES, length - Long.BYTES) | (length + 1);
    }

    /** Returns the slot that holds a key, or the free slot where it belongs. */
    private int slot(long first, long second) {
        int mask = values.length - 1;
        long hash = (first ^ (first >>> Integer.SIZE) ^ Long.rotateLeft(second * MIX_2, Integer.SIZE)) * MIX_1;
        int slot = (int) (hash >>> Long.numberOfLeadingZeros(mask));
        while ((keys[2 * slot] != first || keys[2 * slot + 1] != second) && keys[2 * slot + 1] != 0) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void insert(long first, long second, Object value) {
        int slot = slot(first, second);
        keys[2 * slot] = first;
        keys[2 * slot + 1] = second;
        values[slot] = value;
    }

    private void grow() {
        long[] oldKeys = keys;
        @Nullable Object[] oldValues = values;
        keys = new long[2 * oldKeys.length];
        values = new Object[2 * oldValues.length];
        for (int slot = 0; slot < oldValues.length; slot++) {
            Object value = oldValues[slot];
            if (value != null) {
                insert(oldKeys[2 * slot], oldKeys[2 * slot + 1], value);
            }
        }
    }
}
