package dev.jangada.engine.collect;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.shuffle.CompactSums;
import java.io.IOException;
import java.util.Arrays;

/**
 * An open-addressing hash table that holds one {@linkplain CompactSums compact sum} for each key. Keys of up to 15
 * bytes are stored in the entry. Pairs are inserted in batches, so that their cache misses overlap. Owned by one
 * thread.
 *
 * <p>An entry has two longs for the key, followed by the sum. For a short key, they hold the first 8 bytes, and the
 * next 7 bytes with the length plus one. For a long key, they hold the hash, and the offset in {@link #longKeys} with
 * {@link #LONG_KEY}. A second long of zero marks a free entry.
 */
final class SumTable implements SortKeys {
    private static final int KEY = 2;
    private static final int INLINE = 2 * Long.BYTES - 1;
    private static final int LONG_KEY = 0xff;
    private static final int BATCH = 1 << 8;
    private static final int SMALLEST = 4 * BATCH;
    /** At least {@code capacity >> FREE_SHIFT} entries, a quarter, stay free. */
    private static final int FREE_SHIFT = 2;
    /** Memory for each key in addition to its entry: the partition number and the sort's scratch space. */
    private static final int BYTES_PER_KEY = Integer.BYTES + PartitionOrder.BYTES_PER_ID;

    private static final int MAX_BYTES = 1 << 30;

    private static final long MIX_1 = 0x9E3779B97F4A7C15L; // 2^64 / golden ratio
    private static final long MIX_2 = 0xC2B2AE3D27D4EB4FL; // the second prime of xxHash64

    /** Receives partial sums that no longer fit the compact form. */
    @FunctionalInterface
    interface Overflow {
        void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
                throws IOException, TaskException;
    }

    private final PartitionOrder order = new PartitionOrder();
    private CompactSums sums;
    private int entryLength;
    private long budget;

    private long[] entries = new long[0];
    private int mask = -1;
    private int size;
    /** The number of keys when the table was last cleared. */
    private int cleared;
    /** The long keys, each preceded by its length. */
    private final ByteSink longKeys = new ByteSink(64);

    private int[] partitionOf = new int[0];

    private final long[] firsts = new long[BATCH];
    private final long[] seconds = new long[BATCH];
    private long[] records = new long[0];
    private final int[] places = new int[BATCH];
    private final ByteSink waitingKeys = new ByteSink(64);
    private int waiting;
    /** Assigned so that the JIT compiler does not remove the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    private final byte[] inline = new byte[2 * Long.BYTES];
    private final ByteSink encoded = new ByteSink(64);

    SumTable(CompactSums sums) {
        this.sums = sums;
    }

    /**
     * Empties the table for another attempt. The arrays are kept only if they fit the new budget and were reasonably
     * full.
     */
    void reset(CompactSums type, int partitions, long newBudget) {
        clear();
        order.reset(partitions);
        sums = type;
        int length = KEY + sums.length();
        budget = Math.min(newBudget, MAX_BYTES);
        boolean isFit = length == entryLength && bytes(capacity()) <= budget && cleared >= capacity() >> 4;
        if (!isFit || capacity() == 0) {
            entryLength = length;
            entries = new long[SMALLEST * entryLength];
            mask = SMALLEST - 1;
            partitionOf = new int[0];
            order.shrink();
        }
        records = new long[BATCH * sums.components()];
    }

    private int capacity() {
        return mask + 1;
    }

    /** Returns the peak memory of a table with this capacity, which it reaches while it is sorted. */
    private long bytes(long capacity) {
        return longKeys.length()
                + capacity * entryLength * Long.BYTES
                + (capacity - (capacity >> FREE_SHIFT)) * BYTES_PER_KEY;
    }

    void clear() {
        if (size > 0) {
            Arrays.fill(entries, 0);
            cleared = size;
        }
        size = 0;
        waiting = 0;
        longKeys.clear();
        waitingKeys.clear();
    }

    /** Returns the number of distinct keys. Valid only after {@link #flush}. */
    int size() {
        return size;
    }

    /**
     * Adds a pair. Returns false if the table must be spilled and cleared before the next pair is added.
     *
     * @param others receives a key's partial sum when the next value cannot be added to it exactly
     */
    boolean add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, Overflow others)
            throws IOException, TaskException {
        int place = waiting++;
        if (keyLength <= INLINE) {
            firsts[place] = KeyBytes.word(key, keyOffset, keyLength);
            seconds[place] = KeyBytes.word(key, keyOffset + Long.BYTES, keyLength - Long.BYTES) | (keyLength + 1);
        } else {
            firsts[place] = KeyBytes.hash(key, keyOffset, keyLength);
            seconds[place] = place(waitingKeys);
            append(waitingKeys, key, keyOffset, keyLength);
        }
        for (int i = 0; i < sums.components(); i++) {
            records[place * sums.components() + i] = KeyBytes.fullWord(value, valueOffset + i * Long.BYTES);
        }
        return waiting < BATCH || flush(others);
    }

    private static long place(ByteSink keys) {
        return (long) (keys.length() + Long.BYTES) << Byte.SIZE | LONG_KEY;
    }

    private static void append(ByteSink keys, byte[] key, int offset, int length) {
        keys.writeLong(length);
        keys.write(key, offset, length);
    }

    private static boolean isLong(long second) {
        return (second & 0xff) == LONG_KEY;
    }

    /** Returns the offset of a long key's bytes. */
    private static int offset(long second) {
        return (int) (second >>> Byte.SIZE);
    }

    private static int length(ByteSink keys, long second) {
        return (int) KeyBytes.fullWord(keys.bytes(), offset(second) - Long.BYTES);
    }

    /** Inserts the batched pairs. Returns false if the table must be spilled and cleared. */
    boolean flush(Overflow others) throws IOException, TaskException {
        long sum = 0;
        for (int i = 0; i < waiting; i++) {
            places[i] = entryOf(firsts[i], seconds[i]);
            sum += entries[places[i]] + entries[places[i] + entryLength - 1]; // An entry may span two cache lines.
        }
        touched = sum;
        for (int i = 0; i < waiting; i++) {
            int entry = places[i];
            while (entries[entry + 1] != 0 && !isOf(entry, i)) {
                entry = after(entry);
            }
            addTo(entry, i, others);
        }
        waiting = 0;
        waitingKeys.clear();
        return hasRoom();
    }

    private void addTo(int entry, int i, Overflow others) throws IOException, TaskException {
        int record = i * sums.components();
        if (entries[entry + 1] == 0) {
            entries[entry] = firsts[i];
            entries[entry + 1] = isLong(seconds[i]) ? keep(seconds[i]) : seconds[i];
            size++;
        } else if (sums.add(entries, entry + KEY, records, record)) {
            return;
        } else {
            encode(entry);
            others.add(keyArray(entry), keyOffset(entry), keyLength(entry), encoded.bytes(), 0, encoded.length());
        }
        sums.begin(entries, entry + KEY, records, record);
    }

    private boolean isOf(int entry, int i) {
        long second = entries[entry + 1];
        if (entries[entry] != firsts[i]) {
            return false;
        } else if (!isLong(second) || !isLong(seconds[i])) {
            return second == seconds[i];
        }
        int length = length(longKeys, second);
        int at = offset(second);
        int other = offset(seconds[i]);
        return length == length(waitingKeys, seconds[i])
                && Arrays.equals(longKeys.bytes(), at, at + length, waitingKeys.bytes(), other, other + length);
    }

    private long keep(long second) {
        long place = place(longKeys);
        append(longKeys, waitingKeys.bytes(), offset(second), length(waitingKeys, second));
        return place;
    }

    private int entryOf(long first, long second) {
        long hash = first;
        if (!isLong(second)) {
            hash = ((first * MIX_1) ^ Long.rotateLeft(second * MIX_2, Integer.SIZE)) * MIX_1;
            hash ^= hash >>> Integer.SIZE;
        }
        return ((int) hash & mask) * entryLength;
    }

    private int after(int entry) {
        int next = entry + entryLength;
        return next == entries.length ? 0 : next;
    }

    /** Returns whether a full batch fits. Grows the table if the budget allows. */
    private boolean hasRoom() {
        int capacity = capacity();
        if (size + BATCH < capacity - (capacity >> FREE_SHIFT)) {
            return bytes(capacity) <= budget || longKeys.length() <= budget / 2;
        } else if (bytes(2L * capacity) > budget) {
            return false;
        }
        grow();
        return true;
    }

    private void grow() {
        long[] old = entries;
        entries = new long[old.length * 2];
        mask = 2 * mask + 1;
        for (int from = 0; from < old.length; from += entryLength) {
            if (old[from + 1] != 0) {
                int entry = entryOf(old[from], old[from + 1]);
                while (entries[entry + 1] != 0) {
                    entry = after(entry);
                }
                System.arraycopy(old, from, entries, entry, entryLength);
            }
        }
    }

    /** Sorts the table and writes all partitions to a run file. The table must be cleared afterwards. */
    void writeTo(RunWriter out, KeyPartitioner partitioner) throws IOException, TaskException {
        moveTogether();
        if (partitionOf.length < size) {
            partitionOf = new int[capacity()];
        }
        for (int id = 0; id < size; id++) {
            int entry = id * entryLength;
            partitionOf[id] = partitioner.partition(keyArray(entry), keyOffset(entry), keyLength(entry));
        }
        order.sort(size, partitionOf, this);
        for (int partition = 0; partition < partitioner.partitions(); partition++) {
            int end = order.start(partition + 1);
            for (int i = order.start(partition); i < end; i++) {
                if ((i & (AggregationTable.AHEAD - 1)) == 0) {
                    touched = order.touch(entries, entryLength, i, Math.min(i + AggregationTable.AHEAD, end));
                }
                int entry = order.id(i) * entryLength;
                encode(entry);
                out.append(keyArray(entry), keyOffset(entry), keyLength(entry), encoded.bytes(), 0, encoded.length());
            }
            out.endPartition();
        }
    }

    /** Compacts the used entries, so that their indexes can serve as sort ids. No pairs can be added afterwards. */
    private void moveTogether() {
        int to = 0;
        for (int from = 0; from < entries.length; from += entryLength) {
            if (entries[from + 1] != 0) {
                System.arraycopy(entries, from, entries, to, entryLength);
                to += entryLength;
            }
        }
    }

    private void encode(int entry) {
        encoded.clear();
        sums.encode(entries, entry + KEY, encoded);
    }

    /** Returns the array that holds a key. A short key is first copied to the start of a scratch array. */
    private byte[] keyArray(int entry) {
        if (isLong(entries[entry + 1])) {
            return longKeys.bytes();
        }
        KeyBytes.putWord(inline, 0, entries[entry]);
        KeyBytes.putWord(inline, Long.BYTES, entries[entry + 1]);
        return inline;
    }

    private int keyOffset(int entry) {
        long second = entries[entry + 1];
        return isLong(second) ? offset(second) : 0;
    }

    private int keyLength(int entry) {
        long second = entries[entry + 1];
        return isLong(second) ? length(longKeys, second) : (int) (second & 0xff) - 1;
    }

    @Override
    public void words(int[] ids, int from, int count, int depth, long[] target) {
        for (int i = 0; i < count; i++) {
            int entry = ids[from + i] * entryLength;
            long second = entries[entry + 1];
            target[i] = isLong(second)
                    ? KeyBytes.sortWord(longKeys.bytes(), offset(second) + depth, length(longKeys, second) - depth)
                    : AggregationTable.sortWord(entries[entry], second, depth);
        }
    }
}
