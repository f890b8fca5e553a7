package dev.jangada.tables.parquet;

import java.util.Arrays;

/** Numbers the distinct values of a column chunk in the order in which they first occur. Owned by one thread. */
final class ChunkDictionary {

    /** If over 63 in 64 of this many first values are new, there are some 130,000 values or more, which do not pay. */
    private static final int SAMPLE = 4_096;

    private static final int BATCH = 64;

    /** A sparse table rarely needs a second probe, which the processor cannot predict. */
    private static final int SLOTS_PER_ENTRY = 4;

    final PageBuffer entries;

    /** A hash table with linear probing. A slot is 0, or has the number of an entry plus 1. */
    private int[] numberInSlot = new int[SLOTS_PER_ENTRY * 4];

    /** The hash and the address of each entry. */
    private long[] entryHashes = new long[4];

    private int[] addresses = new int[4];

    /** The addresses and the hashes of a batch of values. */
    private final int[] starts = new int[BATCH + 1];

    private final long[] hashes = new long[BATCH];

    ChunkDictionary(int width) {
        this.entries = new PageBuffer(width);
    }

    /**
     * Stores the number of each value of a page. Returns false if it stopped because the first values hardly repeat.
     */
    boolean encode(PageBuffer page, int[] numbers) {
        boolean isFirst = entries.count == 0;
        int at = 0;
        for (int from = 0; from < page.count; from += BATCH) {
            if (isFirst && from == SAMPLE && entries.count > SAMPLE / 64 * 63) {
                return false;
            }
            at = hash(page, at, Math.min(BATCH, page.count - from));
            number(page, numbers, from, Math.min(BATCH, page.count - from));
        }
        return true;
    }

    /** Finds and hashes a batch of values, and returns the address after them. */
    private int hash(PageBuffer page, int from, int count) {
        int at = from;
        for (int i = 0; i < count; i++) {
            starts[i] = at;
            at = page.end(at);
            hashes[i] = hashOf(page, starts[i], at);
        }
        starts[count] = at;
        return at;
    }

    private void number(PageBuffer page, int[] numbers, int first, int count) {
        for (int i = 0; i < count; i++) {
            int slot = find(page, starts[i], starts[i + 1], hashes[i]);
            numbers[first + i] =
                    numberInSlot[slot] == 0 ? add(slot, page, starts[i], hashes[i]) : numberInSlot[slot] - 1;
        }
    }

    /** Each step is invertible, so values of a fixed width of up to one word never collide. */
    private static long hashOf(PageBuffer page, int at, int end) {
        long hash = 0;
        for (int word = at; word < end; word += Long.BYTES) {
            hash ^= page.number(word, Math.min(Long.BYTES, end - word));
            hash = (hash ^ (hash >>> 29)) * 0x9e3779b97f4a7c15L; // 2^64 divided by the golden ratio.
        }
        return hash;
    }

    /** Returns the slot that has a value, or the empty slot where it belongs. */
    private int find(PageBuffer page, int at, int end, long hash) {
        int slot = home(hash);
        while (numberInSlot[slot] != 0
                && (entryHashes[numberInSlot[slot] - 1] != hash || !isEqual(numberInSlot[slot] - 1, page, at, end))) {
            slot = (slot + 1) & (numberInSlot.length - 1);
        }
        return slot;
    }

    private int home(long hash) {
        return (int) (hash >>> Long.numberOfLeadingZeros(numberInSlot.length - 1));
    }

    /** Compares a value with an entry that has its hash. */
    private boolean isEqual(int number, PageBuffer page, int at, int end) {
        if (entries.width != PageBuffer.VARIABLE && entries.width <= Long.BYTES) {
            return true;
        }
        int entry = addresses[number];
        return Arrays.equals(entries.sink.bytes(), entry, entries.end(entry), page.sink.bytes(), at, end);
    }

    private int add(int slot, PageBuffer page, int at, long hash) {
        int number = entries.count;
        numberInSlot[slot] = number + 1;
        entryHashes[number] = hash;
        addresses[number] = entries.sink.length();
        entries.add(page.sink.bytes(), page.start(at), page.end(at) - page.start(at));
        if (entries.count == addresses.length) {
            grow();
        }
        return number;
    }

    private void grow() {
        addresses = Arrays.copyOf(addresses, 2 * addresses.length);
        entryHashes = Arrays.copyOf(entryHashes, addresses.length);
        numberInSlot = new int[SLOTS_PER_ENTRY * addresses.length];
        for (int number = 0; number < entries.count; number++) {
            int slot = home(entryHashes[number]);
            while (numberInSlot[slot] != 0) {
                slot = (slot + 1) & (numberInSlot.length - 1);
            }
            numberInSlot[slot] = number + 1;
        }
    }

    long bytes() {
        return entries.sink.length() + (long) addresses.length * (Long.BYTES + Integer.BYTES * (1 + SLOTS_PER_ENTRY));
    }
}
