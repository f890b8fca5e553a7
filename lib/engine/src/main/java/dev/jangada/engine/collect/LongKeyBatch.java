package dev.jangada.engine.collect;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.text.ByteSink;

/** A batch of longer keys with a number each, which wait to be added to an {@link AggregationTable}. Owned by one thread. */
final class LongKeyBatch {
    /** How many bits of the hash of a key are kept: more entries than these tell apart no table has. */
    private static final int HASH_BITS = 25;

    /** So many bytes of keys do not wait for more. */
    private static final int MAX_BYTES = 1 << 20;

    private static final int MIN_BYTES = 1 << 10;

    private ByteSink bytes = new ByteSink(MIN_BYTES);
    private final int[] ends;
    private final int[] hashes;
    private final long[] values;
    private int count;

    /** With room for so many. */
    LongKeyBatch(int room) {
        this.ends = new int[room];
        this.hashes = new int[room];
        this.values = new long[room];
    }

    /** Copies a key; returns whether there is no room for more. */
    boolean add(byte[] key, int offset, int length, long value) {
        bytes.write(key, offset, length);
        ends[count] = bytes.length();
        hashes[count] = (int) KeyBytes.hash(key, offset, length) & ((1 << HASH_BITS) - 1);
        values[count] = value;
        return ++count == ends.length || bytes.length() > MAX_BYTES;
    }

    void clear() {
        count = 0;
        if (bytes.length() > 2 * MAX_BYTES) {
            bytes = new ByteSink(MIN_BYTES); // a key of hundreds of megabytes has no place here for long
        }
        bytes.clear();
    }

    int count() {
        return count;
    }

    /** Holds all keys. */
    byte[] bytes() {
        return bytes.bytes();
    }

    int offset(int index) {
        return index == 0 ? 0 : ends[index - 1];
    }

    int length(int index) {
        return ends[index] - offset(index);
    }

    long hash(int index) {
        return hashes[index];
    }

    long value(int index) {
        return values[index];
    }
}
