package dev.jangada.engine.group;

import dev.jangada.api.text.ByteSink;
import dev.jangada.common.KeyBytes;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.run.Varint;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * Loads a bucket into one array, and groups its records where they lie. The groups are in the order of their first
 * records. Owned by one thread.
 *
 * <p>A hash table with linear probing gives each record the number of its group. A counting pass then lists the
 * records group by group. No keys are compared for order, and no record is moved.
 */
final class KeyIndex {
    /** Marks the first record of a group in {@link #order()}. */
    static final int STARTS_GROUP = Integer.MIN_VALUE;

    /** The slots of this many records are prefetched together, so that their cache misses overlap. */
    private static final int BATCH = 64;

    /** A key is hashed and copied faster if whole words can be read. */
    private static final int PADDING = 2 * Long.BYTES;

    private static final int MIN_SLOTS = 4 * BATCH;

    private ByteSink records = new ByteSink(0);
    private byte[] bytes = {};
    private int firstLength;
    private int rows;
    private int groups;

    /** The offset of each record. */
    private int[] offsets = {};

    /** The hash of each record's key, which {@link #findGroups} replaces with the number of its group. */
    private int[] numbers = {};

    /** The offset of the first record of each group, and later the position of the group in {@link #order}. */
    private int[] firsts = {};

    private int[] order = {};

    /** A slot is 0, or has the hash of a key above the number of its group plus 1. */
    private long[] slots = new long[MIN_SLOTS];

    /** Assigned so that the JIT compiler does not remove the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    /** Replaces the content with the records of a bucket. */
    void load(Bucket bucket) throws IOException, TaskException {
        records.clear();
        int needed = (int) bucket.bytes() + PADDING;
        if (needed > bytes.length) {
            records = new ByteSink(needed + needed / 8); // Growing would double the array, and copy it.
        }
        load(bucket.first());
        firstLength = records.length();
        load(bucket.second());
        records.reserve(PADDING);
        bytes = records.bytes();
        rows = 0;
        for (int at = 0; at < records.length(); ) {
            if (rows + BATCH > offsets.length) {
                reserve(Math.max(2 * rows, (int) bucket.records()) + BATCH);
            }
            at = findRows(at, records.length());
        }
        findGroups();
        listGroups();
    }

    private void load(List<RecordRange> ranges) throws IOException, TaskException {
        for (RecordRange range : ranges) {
            try (RecordCursor in = range.open()) {
                while (in.appendTo(records)) {
                    // Each call appends a block.
                }
            }
        }
    }

    private void reserve(int capacity) {
        offsets = Arrays.copyOf(offsets, capacity);
        numbers = Arrays.copyOf(numbers, capacity);
        firsts = new int[capacity];
        order = new int[capacity];
    }

    /** Finds and hashes a batch of records, and returns the offset after them. */
    private int findRows(int from, int end) {
        int at = from;
        for (int last = rows + BATCH; rows < last && at < end; rows++) {
            offsets[rows] = at;
            int keyLength = Varint.read(bytes, at);
            at += Varint.size(keyLength);
            int valueLength = Varint.read(bytes, at);
            at += Varint.size(valueLength);
            numbers[rows] = (int) KeyBytes.hash(bytes, at, keyLength); // The high bits have chosen the partition.
            at += keyLength + valueLength;
        }
        return at;
    }

    /** The table starts as large as the last bucket needed it. Its size has no effect on the result. */
    private void findGroups() {
        int needed = Math.max(MIN_SLOTS, 4 * Integer.highestOneBit(groups + BATCH));
        if (slots.length > 2 * needed) {
            slots = new long[needed];
        } else {
            Arrays.fill(slots, 0);
        }
        groups = 0;
        for (int from = 0; from < rows; from += BATCH) {
            if (groups + BATCH > slots.length / 2) {
                grow();
            }
            int to = Math.min(rows, from + BATCH);
            touchSlots(from, to);
            findGroups(from, to);
        }
    }

    private void touchSlots(int from, int to) {
        long sum = 0;
        for (int row = from; row < to; row++) {
            sum += slots[numbers[row] & (slots.length - 1)];
        }
        touched = sum;
    }

    private void findGroups(int from, int to) {
        for (int row = from; row < to; row++) {
            numbers[row] = groupOf(numbers[row], offsets[row]);
        }
    }

    private int groupOf(int hash, int offset) {
        long[] table = slots;
        for (int slot = hash & (table.length - 1); ; slot = (slot + 1) & (table.length - 1)) {
            long found = table[slot];
            if (found == 0) {
                firsts[groups++] = offset;
                table[slot] = (long) hash << Integer.SIZE | groups;
                return groups - 1;
            } else if ((int) (found >>> Integer.SIZE) == hash && haveSameKey(firsts[(int) found - 1], offset)) {
                return (int) found - 1;
            }
        }
    }

    private boolean haveSameKey(int one, int other) {
        int keyLength = Varint.read(bytes, one);
        return keyLength == Varint.read(bytes, other)
                && KeyBytes.areEqual(bytes, keyOffset(one, keyLength), bytes, keyOffset(other, keyLength), keyLength);
    }

    private int keyOffset(int record, int keyLength) {
        int next = record + Varint.size(keyLength);
        return next + Varint.size(Varint.read(bytes, next));
    }

    private void grow() {
        long[] old = slots;
        slots = new long[2 * old.length];
        for (long found : old) {
            if (found != 0) {
                int slot = (int) (found >>> Integer.SIZE) & (slots.length - 1);
                while (slots[slot] != 0) {
                    slot = (slot + 1) & (slots.length - 1);
                }
                slots[slot] = found;
            }
        }
    }

    /** Fills {@link #order} from the end of each group, which leaves the start of each in {@link #firsts}. */
    private void listGroups() {
        Arrays.fill(firsts, 0, groups, 0);
        for (int row = 0; row < rows; row++) {
            firsts[numbers[row]]++;
        }
        for (int group = 1; group < groups; group++) {
            firsts[group] += firsts[group - 1];
        }
        for (int row = rows - 1; row >= 0; row--) {
            order[--firsts[numbers[row]]] = offsets[row];
        }
        for (int group = 0; group < groups; group++) {
            order[firsts[group]] |= STARTS_GROUP;
        }
    }

    /** Prefetches the records at some positions of {@link #order()}. */
    void touch(int from, int to) {
        long sum = 0;
        for (int at = from; at < to; at++) {
            sum += bytes[order[at] & ~STARTS_GROUP];
        }
        touched = sum;
    }

    /** Returns the array that holds the records in run file format. */
    byte[] bytes() {
        return bytes;
    }

    /** Returns the offsets of the {@link #rows} records, group by group. */
    int[] order() {
        return order;
    }

    int rows() {
        return rows;
    }

    /** Returns the offset at which the records of the second input start. */
    int firstLength() {
        return firstLength;
    }
}
