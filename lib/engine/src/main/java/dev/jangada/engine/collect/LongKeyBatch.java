package dev.jangada.engine.collect;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.text.ByteSink;

/**
 * A batch of keys longer than 15 bytes, waiting for insertion into an {@link AggregationTable}. Owned
 * by one thread.
 */
final class LongKeyBatch {
    /** The number of hash bits that are kept. This is enough to address the largest table. */
    private static final int HASH_BITS = 25;

    /** The batch is full once its keys exceed this size. */
    private static final int MAX_BYTES = 1 << 20;

    private static final int MIN_BYTES = 1 << 10;

    private ByteSink bytes = new ByteSink(MIN_BYTES);
    private final int[] ends;
    private final int[] hashes;
    private int count;

    /** Creates a batch for at most {@code room} keys. */
    LongKeyBatch(int room) {
        this.ends = new int[room];
        this.hashes = new int[room];
    }

    /** Copies a key into the batch. Returns whether the batch is now full. */
    boolean add(byte[] key, int offset, int length) {
        bytes.write(key, offset, length);
        ends[count] = bytes.length();
        hashes[count] = (int) KeyBytes.hash(key, offset, length) & ((1 << HASH_BITS) - 1);
        return ++count == ends.length || bytes.length() > MAX_BYTES;
    }

    void clear() {
        count = 0;
        if (bytes.length() > 2 * MAX_BYTES) {
            bytes = new ByteSink(MIN_BYTES); // Do not retain the memory of a huge key.
        }
        bytes.clear();
    }

    int count() {
        return count;
    }

    /** Returns the array that holds all keys. */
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
}
