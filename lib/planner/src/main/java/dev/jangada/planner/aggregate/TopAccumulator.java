package dev.jangada.planner.aggregate;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.KeyBytes;
import dev.jangada.planner.transform.TaggedValue;
import java.util.Arrays;

/**
 * Keeps the best values of each group in a binary heap, the worst first. A {@link TaggedValue} is ranked by its tag,
 * and any other value by its own encoding. Among equal ranks, the value with the smaller encoding is better.
 *
 * <p>All heaps share one array, and all values another, so a group has no objects that the collector would copy. Each
 * element of a heap has the first word of its rank. Most values are dropped by a comparison with the word of the worst,
 * before they are encoded.
 */
final class TopAccumulator extends ObjectAccumulator implements GroupStates.Ranking {
    /** A partial result ends after this size, so that a reduce task needs little memory for each of its inputs. */
    private static final int PARTIAL_BYTES = 64 << 10;

    /** The state of a group is the position of its heap, its size, and the word of its worst value once it is full. */
    private static final int SIZE = 1;

    private static final int WORST = 2;

    /** An element of a heap is the word of a rank, and the offset of its entry. */
    private static final int ELEMENT = 2;

    /** An entry starts with the lengths of its rank and its value. A value that is its own rank is left out. */
    private static final int HEADER = Long.BYTES;

    private static final int FIRST_CAPACITY = 2;

    /** The entries of replaced values are kept up to this size, in addition to that of the others. */
    private static final int MIN_GARBAGE_BYTES = 1 << 20;

    private final int limit;
    private final int direction;
    private final boolean isTagged;
    private long[] heaps = new long[ELEMENT * FIRST_CAPACITY];
    private int heapsLength;
    private int groups;
    private ByteSink entries = new ByteSink(64);
    private long garbageBytes;

    TopAccumulator(Type<Object> values, int limit, boolean keepsLargest) {
        super(3, (Object) values instanceof TaggedValue.ValueType tagged ? tagged.values() : values, values);
        this.isTagged = (Object) values instanceof TaggedValue.ValueType;
        this.limit = limit;
        this.direction = keepsLargest ? 1 : -1;
    }

    @Override
    void add(long[] states, int at, Object value) {
        Object content = value;
        Utf8 tag = null;
        if (value instanceof TaggedValue tagged) {
            tag = tagged.tag();
            content = tagged.value();
            if (word(tag.bytes(), tag.offset(), tag.length()) < threshold(states, at)) {
                return;
            }
        }
        int entry = entries.length();
        entries.writeLong(0);
        if (tag != null) {
            entries.write(tag.bytes(), tag.offset(), tag.length());
        }
        type.encode(content, entries);
        offer(states, at, entry, tag == null ? entries.length() - entry - HEADER : tag.length());
    }

    /** Returns a number that is at least as large for a better rank. */
    private long word(byte[] rank, int offset, int length) {
        return KeyBytes.word(rank, offset, length) ^ rankMask();
    }

    @Override
    public long rankMask() {
        return (direction >> 1) ^ Long.MIN_VALUE;
    }

    @Override
    public long threshold(long[] states, int at) {
        return states[at + SIZE] == limit ? states[at + WORST] : Long.MIN_VALUE;
    }

    /** Completes the last entry, and adds it to a heap or removes it. */
    private void offer(long[] states, int at, int entry, int rankLength) {
        int valueLength = entries.length() - entry - HEADER - rankLength;
        KeyBytes.putWord(entries.bytes(), entry, (long) rankLength << Integer.SIZE | valueLength);
        long word = word(entries.bytes(), entry + HEADER, rankLength);
        int size = (int) states[at + SIZE];
        if (size < limit) {
            makeRoom(states, at, size);
            siftUp((int) states[at], size, word, entry);
            states[at + SIZE]++;
        } else if (word >= states[at + WORST] && isWorse((int) states[at], word, entry)) {
            siftDown((int) states[at], size, word, replace((int) heaps[(int) states[at] + 1], entry));
            // The hash table of a map task is emptied when it is full. A reduce task has only one group.
            if (groups == 1 && 2 * garbageBytes > entries.length() + MIN_GARBAGE_BYTES) {
                compact((int) states[at], size);
            }
        } else {
            entries.truncate(entry);
            return;
        }
        states[at + WORST] = heaps[(int) states[at]];
        // The entries count twice, because their array grows by doubling.
        objectBytes = 2L * entries.length() + (long) heapsLength * Long.BYTES;
    }

    /** Drops an entry for the last one, which takes its place if it fits there. Returns the offset of the new entry. */
    private int replace(int old, int last) {
        int length = length(last);
        garbageBytes += length(old);
        if (length > length(old)) {
            return last;
        }
        System.arraycopy(entries.bytes(), last, entries.bytes(), old, length);
        entries.truncate(last);
        garbageBytes -= length;
        return old;
    }

    /** Moves a heap to the end of the array whenever its size has doubled. */
    private void makeRoom(long[] states, int at, int size) {
        if (size == 0 || (size >= FIRST_CAPACITY && Integer.bitCount(size) == 1)) {
            int length = ELEMENT * Math.min(limit, Math.max(FIRST_CAPACITY, 2 * size));
            if (heapsLength + length > heaps.length) {
                heaps = Arrays.copyOf(heaps, Math.max(heapsLength + length, 2 * heaps.length));
            }
            System.arraycopy(heaps, (int) states[at], heaps, heapsLength, ELEMENT * size);
            states[at] = heapsLength;
            heapsLength += length;
            groups += size == 0 ? 1 : 0;
        }
    }

    private void compact(int heap, int size) {
        ByteSink kept = new ByteSink((int) (entries.length() - garbageBytes));
        for (int element = heap; element < heap + ELEMENT * size; element += ELEMENT) {
            int entry = (int) heaps[element + 1];
            heaps[element + 1] = kept.length();
            kept.write(entries.bytes(), entry, length(entry));
        }
        entries = kept;
        garbageBytes = 0;
    }

    private void siftUp(int heap, int from, long word, int entry) {
        int index = from;
        for (int parent = (index - 1) / 2;
                index > 0 && !isWorse(heap + ELEMENT * parent, word, entry);
                parent = (index - 1) / 2) {
            move(heap + ELEMENT * parent, heap + ELEMENT * index);
            index = parent;
        }
        heaps[heap + ELEMENT * index] = word;
        heaps[heap + ELEMENT * index + 1] = entry;
    }

    /** Replaces the worst element. */
    private void siftDown(int heap, int size, long word, int entry) {
        int index = 0;
        for (int child = 1; child < size; child = 2 * index + 1) {
            int left = heap + ELEMENT * child;
            if (child + 1 < size && isWorse(left + ELEMENT, heaps[left], (int) heaps[left + 1])) {
                child++;
            }
            if (!isWorse(heap + ELEMENT * child, word, entry)) {
                break;
            }
            move(heap + ELEMENT * child, heap + ELEMENT * index);
            index = child;
        }
        heaps[heap + ELEMENT * index] = word;
        heaps[heap + ELEMENT * index + 1] = entry;
    }

    private void move(int from, int to) {
        heaps[to] = heaps[from];
        heaps[to + 1] = heaps[from + 1];
    }

    /** Returns whether an element of a heap is worse than an entry. */
    private boolean isWorse(int element, long word, int entry) {
        return heaps[element] == word ? compare((int) heaps[element + 1], entry) < 0 : heaps[element] < word;
    }

    private int compare(int one, int other) {
        byte[] all = entries.bytes();
        int order =
                direction * Arrays.compareUnsigned(all, one + HEADER, value(one), all, other + HEADER, value(other));
        return order != 0
                ? order
                : Arrays.compareUnsigned(all, value(other), other + length(other), all, value(one), one + length(one));
    }

    /** Returns the offset of the value of an entry. */
    private int value(int entry) {
        return entry + HEADER + (int) (KeyBytes.fullWord(entries.bytes(), entry) >>> Integer.SIZE);
    }

    private int length(int entry) {
        return value(entry) - entry + (int) KeyBytes.fullWord(entries.bytes(), entry);
    }

    /** Removes the worst element of a heap, and returns its entry. */
    private int takeWorst(long[] states, int at) {
        int heap = (int) states[at];
        int entry = (int) heaps[heap + 1];
        int size = (int) --states[at + SIZE];
        siftDown(heap, size, heaps[heap + ELEMENT * size], (int) heaps[heap + ELEMENT * size + 1]);
        return entry;
    }

    /** Takes values from the heap, and writes each after a 1. A 0 ends the partial result. */
    @Override
    void write(long[] states, int at, ByteSink out) {
        for (int start = out.length(); hasMore(states, at) && out.length() - start < PARTIAL_BYTES; ) {
            int entry = takeWorst(states, at);
            PartialResult.writeNumber(1, out);
            PartialResult.writeNumber(value(entry) - entry - HEADER, out);
            PartialResult.writeNumber(length(entry) - HEADER, out);
            out.write(entries.bytes(), entry + HEADER, length(entry) - HEADER);
        }
        PartialResult.writeNumber(0, out);
    }

    @Override
    boolean hasMore(long[] states, int at) {
        return states[at + SIZE] > 0;
    }

    @Override
    void merge(long[] states, int at, PartialResult in) {
        while (in.readNumber() == 1) {
            int entry = entries.length();
            int rankLength = (int) in.readNumber();
            entries.writeLong(0);
            in.readBytes(entries);
            offer(states, at, entry, rankLength);
        }
    }

    /** Returns the values as a list, the best first. */
    @Override
    Object result(long[] states, int at, long divisor, Class<?> component) {
        Object[] values = new Object[(int) states[at + SIZE]];
        for (int i = values.length - 1; i >= 0; i--) {
            int entry = takeWorst(states, at);
            int start = isTagged ? value(entry) : entry + HEADER;
            values[i] = decode(Arrays.copyOfRange(entries.bytes(), start, entry + length(entry)));
        }
        return Arrays.asList(values);
    }

    @Override
    void clear() {
        heapsLength = 0;
        groups = 0;
        entries.clear();
        garbageBytes = 0;
        objectBytes = 0;
    }
}
