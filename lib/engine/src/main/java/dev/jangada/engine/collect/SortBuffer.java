package dev.jangada.engine.collect;

import dev.jangada.common.KeyBytes;
import dev.jangada.engine.run.KeyComparator;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.Varint;
import java.util.Arrays;

/**
 * The in-memory sort buffer of a task. It stores records in run file format, with parallel arrays for the address,
 * partition and first key word of each. Reusable after clearing. Owned by one thread.
 */
final class SortBuffer implements SortKeys {

    /** Memory overhead of a record: its word, address, partition and sort scratch space. */
    static final int BYTES_PER_RECORD = Long.BYTES + 2 * Integer.BYTES + PartitionOrder.BYTES_PER_ID;

    private static final int MAX_ARRAY_LENGTH = Integer.MAX_VALUE - 8;

    /** The number of records that are prefetched together. */
    private static final int AHEAD = 32;

    private static final int CACHE_LINE = 64;
    /** The number of bytes of a record that are prefetched. The hardware prefetcher covers the rest. */
    private static final int AHEAD_BYTES = 4 * CACHE_LINE;

    /** Bytes to prefetch in addition to the skipped key prefix: the two lengths and one key word. */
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
    /** Assigned so that the JIT compiler does not remove the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private int touched;

    /** Empties the buffer for another attempt, and keeps its memory if that fits the new budget. */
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

    /** Returns the allocated memory, whether or not it is in use. */
    long retainedBytes() {
        return records.retainedBytes() + (long) words.length * BYTES_PER_RECORD;
    }

    /** Returns whether the allocated memory exceeds the budget by more than the normal slack. */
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

    /** Returns whether a record fits. An empty buffer accepts any record, even one larger than the budget. */
    boolean hasRoom(int keyLength, int valueLength) {
        long record = 10L + keyLength + valueLength;
        return count == 0 || records.used() + record + (count + 1L) * BYTES_PER_RECORD <= budget;
    }

    /** Appends a copy of a record. */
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
        if (isTooLarge()) { // An earlier attempt with other record sizes left too much memory.
            resize(nextCapacity());
            records.trim();
            order.shrink();
        }
    }

    /**
     * Returns the next capacity of the index arrays. Gradual growth creates garbage of twice the final size. Once an
     * eighth of the budget is used, the arrays therefore jump to the estimated final size.
     */
    private int nextCapacity() {
        long used = Math.max(1, records.used() + (long) count * BYTES_PER_RECORD);
        int whole = (int) Math.min(budget / BYTES_PER_RECORD, budget * count / used);
        return count < whole / 8
                ? count + Math.max(MIN_CAPACITY, count / 2)
                : Math.max(count + MIN_CAPACITY, KeySorter.withSpare(Math.max(count, whole)));
    }

    /** Sorts the records. {@link #cursor} is then valid until the buffer is modified. */
    void sort() {
        order.sort(count, partitionOf, this);
    }

    /** Like {@link #sort()}, in the order of a comparator. */
    void sort(KeyComparator comparator) {
        if (comparator.isByBytes()) {
            sort();
        } else {
            order.sortBy(count, partitionOf, (a, b) -> compare(a, b, comparator), comparator);
        }
    }

    /** Returns the records of a partition in key order. Equal keys are in insertion order. */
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

    /**
     * Reduce output is often already sorted for the next grouping. Unsorted input fails this check after a few records.
     */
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
        return compare(a, b, KeyComparator.BYTES);
    }

    private int compare(int a, int b, KeyComparator comparator) {
        byte[] bytesOfA = records.array(addresses[a]);
        byte[] bytesOfB = records.array(addresses[b]);
        int lengthsOfA = Slabs.offset(addresses[a]);
        int lengthsOfB = Slabs.offset(addresses[b]);
        int keyOfA = keyOffset(bytesOfA, lengthsOfA);
        int keyOfB = keyOffset(bytesOfB, lengthsOfB);
        return comparator.compare(
                bytesOfA,
                keyOfA,
                Varint.read(bytesOfA, lengthsOfA),
                bytesOfB,
                keyOfB,
                Varint.read(bytesOfB, lengthsOfB));
    }

    /** Returns the offset of a record's key, which follows the two lengths. */
    private static int keyOffset(byte[] bytes, int at) {
        int value = at + Varint.size(Varint.read(bytes, at));
        return value + Varint.size(Varint.read(bytes, value));
    }

    /**
     * Looks up the addresses of some records and loads their first bytes. The loads in each loop are independent, so
     * their cache misses overlap.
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
        /** The average record size. */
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
        public boolean isLastOfKey() {
            return next == end || compare(order.id(next - 1), order.id(next)) != 0;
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
