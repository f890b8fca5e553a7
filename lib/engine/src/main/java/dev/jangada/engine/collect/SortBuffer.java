package dev.jangada.engine.collect;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.Varint;
import java.util.Arrays;

/**
 * Records in memory, one after the other in the form that run files have, with the partition and the first key word of
 * each beside it. Reused after clearing. Owned by one thread.
 */
final class SortBuffer implements SortKeys {

    /** Bytes per record beside its own: word, address, partition, and what sorting needs. */
    static final int BYTES_PER_RECORD = Long.BYTES + 2 * Integer.BYTES + PartitionOrder.BYTES_PER_ID;

    private static final int MAX_ARRAY_LENGTH = Integer.MAX_VALUE - 8;

    /** How many records are looked at ahead of the one that is shown. */
    private static final int AHEAD = 32;

    private static final int CACHE_LINE = 64;
    /** How much of a record is looked at ahead: beyond that the processor sees by itself what comes next. */
    private static final int AHEAD_BYTES = 4 * CACHE_LINE;

    /** What is read of a record beside the part of its key that is passed over. */
    private static final int HEADER_AND_WORD = 2 * Long.BYTES;

    private static final int MIN_CAPACITY = 256;

    private final PartitionOrder order = new PartitionOrder();
    private long budget;
    private final Slabs records = new Slabs();
    private long[] words = new long[MIN_CAPACITY];
    private int[] addresses = new int[MIN_CAPACITY];
    private int[] partitionOf = new int[MIN_CAPACITY];
    private final int[] ahead = new int[AHEAD];
    private int count;
    /** Written so that the loads before it are not optimised away. */
    @SuppressWarnings("UnusedVariable")
    private int touched;

    /**
     * Empties the buffer for another use, keeping memory that its budget covers. A record larger than the budget is still
     * accepted, alone.
     */
    void reset(int partitions, long newBudget) {
        budget = Math.min(newBudget, 1 << 30);
        order.reset(partitions);
        clear();
        if (isTooLarge()) {
            records.shrink();
            resize(MIN_CAPACITY);
            order.shrink();
        }
    }

    /** How much memory is kept, in use or not. */
    long retainedBytes() {
        return records.retainedBytes() + (long) words.length * BYTES_PER_RECORD;
    }

    /** Whether it goes beyond the budget by more than what is spare at the ends of arrays. */
    private boolean isTooLarge() {
        return retainedBytes() > budget + budget / 8 + Slabs.SLAB_BYTES;
    }

    private void resize(int room) {
        words = Arrays.copyOf(words, room);
        addresses = Arrays.copyOf(addresses, room);
        partitionOf = Arrays.copyOf(partitionOf, room);
    }

    int count() {
        return count;
    }

    void clear() {
        records.clear();
        count = 0;
    }

    /** Whether a record can be added; always true when the buffer is empty. */
    boolean hasRoom(int keyLength, int valueLength) {
        long record = 10L + keyLength + valueLength;
        return count == 0 || records.used() + record + (count + 1L) * BYTES_PER_RECORD <= budget;
    }

    /** Copies a record to the end. */
    void add(int partition, byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        long size = Varint.size(keyLength) + Varint.size(valueLength) + (long) keyLength + valueLength;
        if (size > MAX_ARRAY_LENGTH) {
            throw new IllegalArgumentException("a pair of " + size + " bytes is too large: the limit is 2 GiB");
        }
        if (count == words.length || records.isFullFor((int) size)) {
            grow();
        }
        int address = records.allocate((int) size);
        words[count] = KeyBytes.sortWord(key, keyOffset, keyLength);
        addresses[count] = address;
        partitionOf[count] = partition;
        count++;
        byte[] bytes = records.array(address);
        int at = Varint.write(bytes, Slabs.offset(address), keyLength);
        at = Varint.write(bytes, at, valueLength);
        System.arraycopy(key, keyOffset, bytes, at, keyLength);
        System.arraycopy(value, valueOffset, bytes, at + keyLength, valueLength);
    }

    private void grow() {
        if (count == words.length) {
            resize(nextCapacity());
        }
        if (isTooLarge()) { // for what an earlier use has left, whose records were larger or smaller
            resize(nextCapacity());
            records.trim();
            order.shrink();
        }
    }

    /**
     * How many records to have room for next. Arrays that grow by and by leave twice their size to the collector, so once it can be told
     * from an eighth of them how many records the budget is enough for, there is room for those.
     */
    private int nextCapacity() {
        long used = Math.max(1, records.used() + (long) count * BYTES_PER_RECORD);
        int whole = (int) Math.min(budget / BYTES_PER_RECORD, budget * count / used);
        return count < whole / 8
                ? count + Math.max(MIN_CAPACITY, count / 2)
                : Math.max(count + MIN_CAPACITY, KeySorter.withSpare(Math.max(count, whole)));
    }

    /** Sorts what was added; then {@link #cursor} shows it, until something is added or cleared. */
    void sort() {
        order.sort(count, partitionOf, this);
    }

    /** The records of a partition in key order, equal keys in the order in which they were added. */
    RecordCursor cursor(int partition) {
        return new SortedRecords(order.start(partition), order.start(partition + 1));
    }

    @Override
    public void words(int[] ids, int from, int wanted, int depth, long[] target) {
        if (depth == 0) {
            for (int i = 0; i < wanted; i++) {
                target[i] = words[ids[from + i]];
            }
            return;
        }
        for (int done = 0; done < wanted; done += AHEAD) {
            int some = Math.min(AHEAD, wanted - done);
            prefetch(ids, from + done, some, depth + HEADER_AND_WORD, ahead);
            for (int i = 0; i < some; i++) {
                target[done + i] = laterWord(ahead[i], depth);
            }
        }
    }

    /** What a reduce gives out is often sorted for the next grouping, too; what is not shows it after a few records. */
    @Override
    public boolean areSorted(int[] ids, int from, int to) {
        for (int i = from + 1; i < to; i++) {
            long before = words[ids[i - 1]];
            long word = words[ids[i]];
            int order = Long.compareUnsigned(before, word);
            if (order > 0 || (order == 0 && KeyBytes.hasMoreBytes(word) && compare(ids[i - 1], ids[i]) > 0)) {
                return false;
            }
        }
        return true;
    }

    private int compare(int a, int b) {
        byte[] bytesOfA = records.array(addresses[a]);
        byte[] bytesOfB = records.array(addresses[b]);
        int lengthsOfA = Slabs.offset(addresses[a]);
        int lengthsOfB = Slabs.offset(addresses[b]);
        int keyOfA = keyOffset(bytesOfA, lengthsOfA);
        int keyOfB = keyOffset(bytesOfB, lengthsOfB);
        return Arrays.compareUnsigned(
                bytesOfA,
                keyOfA,
                keyOfA + Varint.read(bytesOfA, lengthsOfA),
                bytesOfB,
                keyOfB,
                keyOfB + Varint.read(bytesOfB, lengthsOfB));
    }

    /** Where the key of a record is, behind the lengths of key and value. */
    private static int keyOffset(byte[] bytes, int at) {
        int value = at + Varint.size(Varint.read(bytes, at));
        return value + Varint.size(Varint.read(bytes, value));
    }

    /**
     * Finds out where some records lie and loads their beginnings. They may lie anywhere; in neither loop does a step wait for the one
     * before it, so the cache misses overlap.
     */
    private void prefetch(int[] ids, int from, int some, int reach, int[] target) {
        for (int i = 0; i < some; i++) {
            target[i] = addresses[ids[from + i]];
        }
        int bytesEach = Math.min(reach, AHEAD_BYTES);
        int sum = 0;
        for (int i = 0; i < some; i++) {
            byte[] slab = records.array(target[i]);
            int first = Slabs.offset(target[i]);
            int last = Math.min(first + bytesEach, slab.length) - 1;
            for (int at = first; at < last; at += CACHE_LINE) {
                sum += slab[at];
            }
            sum += slab[last];
        }
        touched = sum;
    }

    private long laterWord(int address, int depth) {
        byte[] bytes = records.array(address);
        int at = Slabs.offset(address);
        int keyLength = Varint.read(bytes, at);
        at += Varint.size(keyLength);
        at += Varint.size(Varint.read(bytes, at));
        return KeyBytes.sortWord(bytes, at + depth, keyLength - depth);
    }

    private final class SortedRecords extends RecordCursor {
        private final int end;
        /** How long records are, on average. */
        private final int usualBytes;

        private final int[] addressesAhead = new int[AHEAD];
        private int next;
        private int aheadAt = AHEAD;

        SortedRecords(int start, int end) {
            this.next = start;
            this.end = end;
            this.usualBytes = (int) (records.used() / Math.max(1, count));
        }

        @Override
        public boolean advance() {
            if (next == end) {
                return false;
            }
            if (aheadAt == AHEAD) {
                prefetch(order.ids(), next, Math.min(AHEAD, end - next), usualBytes, addressesAhead);
                aheadAt = 0;
            }
            next++;
            int address = addressesAhead[aheadAt++];
            bytes = records.array(address);
            int at = Slabs.offset(address);
            start = at;
            keyLength = Varint.read(bytes, at);
            at += Varint.size(keyLength);
            valueLength = Varint.read(bytes, at);
            keyOffset = at + Varint.size(valueLength);
            valueOffset = keyOffset + keyLength;
            word = KeyBytes.word(bytes, keyOffset, keyLength);
            return true;
        }
    }
}
