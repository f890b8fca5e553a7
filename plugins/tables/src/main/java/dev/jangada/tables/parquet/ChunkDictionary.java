package dev.jangada.tables.parquet;

import java.util.Arrays;

/** Numbers the distinct values of a column chunk in the order in which they first occur. Owned by one thread. */
final class ChunkDictionary {

    /** If over 63 in 64 of this many first values are new, there are some 130,000 values or more, which do not pay. */
    private static final int SAMPLE = 4_096;

    final PageBuffer entries;

    /** A hash table with linear probing. A slot is 0, or has the address of an entry above its number plus 1. */
    private long[] slots = new long[8];

    ChunkDictionary(int width) {
        this.entries = new PageBuffer(width);
    }

    /**
     * Stores the number of each value of a page. Returns false if it stopped because the first values hardly repeat.
     */
    boolean encode(PageBuffer page, int[] numbers) {
        int sample = entries.count == 0 ? SAMPLE : -1;
        for (int i = 0, at = 0; i < page.count; i++, at = page.end(at)) {
            if (i == sample && entries.count > SAMPLE / 64 * 63) {
                return false;
            }
            int slot = find(page, at);
            numbers[i] = slots[slot] == 0 ? add(slot, page, at) : (int) slots[slot] - 1;
        }
        return true;
    }

    /** Returns the slot that has a value, or the empty slot where it belongs. */
    private int find(PageBuffer page, int at) {
        int end = page.end(at);
        long hash = 0;
        for (int word = at; word < end; word += Long.BYTES) {
            hash ^= page.number(word, Math.min(Long.BYTES, end - word));
            hash = (hash ^ (hash >>> 29)) * 0x9e3779b97f4a7c15L; // 2^64 divided by the golden ratio.
        }
        int slot = (int) (hash >>> Long.numberOfLeadingZeros(slots.length - 1));
        while (slots[slot] != 0 && !isEqual((int) (slots[slot] >>> Integer.SIZE), page, at, end)) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    private boolean isEqual(int entry, PageBuffer page, int at, int end) {
        return end - at <= Long.BYTES
                ? entries.number(entry, end - at) == page.number(at, end - at)
                : Arrays.equals(entries.sink.bytes(), entry, entries.end(entry), page.sink.bytes(), at, end);
    }

    private int add(int slot, PageBuffer page, int at) {
        slots[slot] = (long) entries.sink.length() << Integer.SIZE | (entries.count + 1);
        entries.add(page.sink.bytes(), page.start(at), page.end(at) - page.start(at));
        if (entries.count > slots.length / 2) {
            slots = new long[slots.length * 2];
            for (int number = 1, entry = 0; number <= entries.count; number++, entry = entries.end(entry)) {
                slots[find(entries, entry)] = (long) entry << Integer.SIZE | number;
            }
        }
        return entries.count - 1;
    }

    long bytes() {
        return entries.sink.length() + (long) slots.length * Long.BYTES;
    }
}
