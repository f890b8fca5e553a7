package dev.jangada.engine.collect;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.shuffle.Aggregator;
import dev.jangada.planner.shuffle.FixedAggregate;
import java.io.IOException;
import java.util.Arrays;

/**
 * An open-addressing hash table that holds one {@link FixedAggregate} state for each key, without allocating objects. Keys of up
 * to 15 bytes are stored in the entry, so a lookup costs one cache miss. Longer keys are stored in an arena. Pairs are
 * inserted in batches, so that their cache misses overlap. Owned by one thread.
 *
 * <p>With keys outside the entries, a pair took 20 ns instead of 10 ns (5 million words, 200,000 distinct). A cache of
 * frequent keys in front of the table gained nothing.
 *
 * <p>An entry consists of these longs:
 * <ol>
 * <li>The first 8 bytes of the key.
 * <li>For a short key, the next 7 bytes and then the length plus one. For a long key, some hash bits, the arena offset
 *   and {@link #LONG_KEY}. Zero marks a free entry.
 * <li>The state, in one or more longs.
 * </ol>
 */
final class AggregationTable implements SortKeys {

    /** The position of the state in an entry. */
    private static final int STATE = 2;

    private static final int INLINE = 2 * Long.BYTES - 1;
    /** Marks a long key in the lowest byte of the second long. */
    private static final int LONG_KEY = 0xff;
    /** The position of a long key's hash bits in the second long, above the arena offset. */
    private static final int HASH_SHIFT = Byte.SIZE + Integer.SIZE - 1;

    private static final int CACHE_LINE = 64;

    private static final int BATCH = 1 << 8;
    /** The number of entries that are prefetched together while the table is written in key order. */
    private static final int AHEAD = 1 << 5;

    private static final int SMALLEST = 4 * BATCH;
    /** Chosen so that {@code LARGE * BATCH + MAX_REACH} does not overflow. */
    private static final long LARGE = 1L << 52;

    private static final long MAX_REACH = 1L << 61;
    private static final int SMALLEST_ARENA = 1 << 10;
    /** At least {@code capacity >> FREE_SHIFT} entries, a quarter, stay free. */
    private static final int FREE_SHIFT = 2;
    /** Memory for each key in addition to its entry: the partition number and the sort's scratch space. */
    private static final int BYTES_PER_KEY = Integer.BYTES + PartitionOrder.BYTES_PER_ID;

    /** For aggregates that always take another value. */
    static final Overflow NO_OVERFLOW = (key, keyOffset, keyLength, value, valueOffset, valueLength) -> {
        throw new IllegalStateException("the aggregate refused a value");
    };

    private static final long MIX_1 = 0x9E3779B97F4A7C15L; // 2^64 / golden ratio
    private static final long MIX_2 = 0xC2B2AE3D27D4EB4FL; // the second prime of xxHash64

    /** Receives a partial result that cannot take another value, as an exact sum of very different numbers. */
    @FunctionalInterface
    interface Overflow {
        void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
                throws IOException, TaskException;
    }

    private final PartitionOrder order = new PartitionOrder();
    private FixedAggregate aggregate = Aggregator.SUM;
    private Overflow overflow = NO_OVERFLOW;
    private int entryLength = STATE + 1;
    private int valueLength = 1;
    /** Whether the aggregate adds single longs, which has a faster path. */
    private boolean additive = true;

    private long budget;

    private long[] entries = new long[SMALLEST * entryLength];
    private int mask = SMALLEST - 1;
    private int size;
    /** The number of keys when the table was last cleared. */
    private int cleared;

    private byte[] arena = new byte[SMALLEST_ARENA];
    private int arenaLength;
    private int[] partitionOf = new int[0];

    private final long[] firsts = new long[BATCH];
    private final long[] seconds = new long[BATCH];
    private long[] values = new long[BATCH];
    private final int[] places = new int[BATCH];
    private final int[] displaced = new int[BATCH];
    private int waiting;
    private final LongKeyBatch longKeys = new LongKeyBatch(BATCH);
    private long[] longKeyValues = new long[BATCH];
    private final byte[] inline = new byte[2 * Long.BYTES];
    private final ByteSink encoded = new ByteSink(64);
    /** The bitwise OR of the magnitudes of the batched values. It bounds each of them. */
    private long bits;
    /** An upper bound on the magnitude of every sum, or {@code Long.MAX_VALUE} once additions need overflow checks. */
    private long reach;
    /** Assigned so that the JIT compiler does not remove the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    /**
     * Empties the table for another attempt. The arrays are kept only if they fit the new budget and were reasonably
     * full, because scanning a large, sparse table is slow.
     */
    void reset(FixedAggregate newAggregate, Overflow newOverflow, int partitions, long newBudget) {
        aggregate = newAggregate;
        overflow = newOverflow;
        additive = aggregate == Aggregator.SUM || aggregate == Aggregator.COUNT;
        valueLength = aggregate.valueLength();
        values = new long[BATCH * valueLength];
        longKeyValues = new long[BATCH * valueLength];
        boolean hasOtherEntries = entryLength != STATE + aggregate.stateLength();
        entryLength = STATE + aggregate.stateLength();
        budget = Math.min(newBudget, 1 << 30);
        order.reset(partitions);
        if (hasOtherEntries || bytes(capacity()) > budget || Math.max(size, cleared) < capacity() >> 4) {
            entries = new long[SMALLEST * entryLength];
            mask = SMALLEST - 1;
            arena = new byte[SMALLEST_ARENA];
            partitionOf = new int[0];
            order.shrink();
        }
        clear();
    }

    /** Drops the references to an attempt, and thus to the classes of its job. */
    void detach() {
        overflow = NO_OVERFLOW;
    }

    private int capacity() {
        return mask + 1;
    }

    /** Returns the peak memory of a table with this capacity, which it reaches while it is sorted. */
    private long bytes(long capacity) {
        return arena.length
                + capacity * entryLength * Long.BYTES
                + (capacity - (capacity >> FREE_SHIFT)) * BYTES_PER_KEY;
    }

    /** Returns the number of distinct keys. Valid only after {@link #flush()}. */
    int size() {
        return size;
    }

    void clear() {
        if (size > 0) {
            Arrays.fill(entries, 0);
            cleared = size;
        }
        size = 0;
        arenaLength = 0;
        waiting = 0;
        longKeys.clear();
        bits = 0;
        reach = 0;
    }

    /** Adds a pair. Returns false if the table must be spilled and cleared before the next pair is added. */
    boolean add(byte[] key, int offset, int length, long value) throws IOException, TaskException {
        if (length > INLINE) {
            longKeyValues[longKeys.count()] = value;
            return !longKeys.add(key, offset, length) || flush();
        }
        values[waiting] = value;
        bits |= value ^ (value >> (Long.SIZE - 1));
        return addShortKey(key, offset, length) || flush();
    }

    /** Like the other {@code add}, for an encoded value of the length that the aggregate expects. */
    boolean add(byte[] key, int offset, int length, byte[] value, int valueOffset) throws IOException, TaskException {
        if (valueLength == 1) {
            return add(key, offset, length, KeyBytes.fullWord(value, valueOffset) ^ Long.MIN_VALUE);
        }
        boolean isLong = length > INLINE;
        long[] batch = isLong ? longKeyValues : values;
        int at = (isLong ? longKeys.count() : waiting) * valueLength;
        for (int i = 0; i < valueLength; i++) {
            batch[at + i] = KeyBytes.fullWord(value, valueOffset + i * Long.BYTES) ^ Long.MIN_VALUE;
        }
        return (isLong ? !longKeys.add(key, offset, length) : addShortKey(key, offset, length)) || flush();
    }

    /** Returns whether the batch has room for another key. */
    private boolean addShortKey(byte[] bytes, int offset, int length) {
        int place = waiting++;
        long second;
        if (offset + 2 * Long.BYTES <= bytes.length) {
            int head = Math.min(length, Long.BYTES);
            firsts[place] = KeyBytes.fullWord(bytes, offset) & KeyBytes.mask(head);
            second = KeyBytes.fullWord(bytes, offset + Long.BYTES) & KeyBytes.mask(length - head);
        } else {
            firsts[place] = KeyBytes.word(bytes, offset, length);
            second = KeyBytes.word(bytes, offset + Long.BYTES, length - Long.BYTES);
        }
        seconds[place] = second | (length + 1);
        return waiting < BATCH;
    }

    /**
     * Inserts the batched pairs. Returns false if the table must be spilled and cleared.
     *
     * @throws ArithmeticException if a sum overflows
     */
    boolean flush() throws IOException, TaskException {
        if (longKeys.count() > 0) {
            addLongKeys();
        }
        findPlaces();
        if (additive && staysInRange()) {
            addWaiting();
        } else {
            for (int i = 0; i < waiting; i++) {
                probe(i);
            }
        }
        waiting = 0;
        bits = 0;
        return hasRoom();
    }

    /**
     * Hashes the batched keys and prefetches their entries, each of which may span two cache lines. The loads have
     * their own short loop and are independent, so that as many cache misses as possible overlap.
     */
    private void findPlaces() {
        int count = waiting;
        for (int i = 0; i < count; i++) {
            places[i] = entryOf(hash(firsts[i], seconds[i]));
        }
        long[] table = entries;
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += table[places[i]] + table[places[i] + entryLength - 1];
        }
        touched = sum;
    }

    /**
     * Returns whether the batch is certain not to overflow any sum. Checking each addition made counting 10% slower,
     * and scanning the batched values made it 2% slower.
     */
    private boolean staysInRange() {
        reach = bits < LARGE && reach < MAX_REACH ? reach + (bits + 1) * BATCH : Long.MAX_VALUE;
        return reach != Long.MAX_VALUE;
    }

    /**
     * Adds the batch in two passes. Most pairs match the entry in their home slot, but a branch on that is
     * unpredictable. The first pass is therefore branch-free: a pair that does not match adds zero and is queued for
     * the second pass.
     */
    private void addWaiting() throws IOException, TaskException {
        long[] table = entries;
        int[] at = places;
        long[] first = firsts;
        long[] second = seconds;
        long[] value = values;
        int[] noted = displaced;
        int count = waiting;
        int left = 0;
        for (int i = 0; i < count; i++) {
            int entry = at[i];
            long difference = (table[entry] ^ first[i]) | (table[entry + 1] ^ second[i]);
            long onesIfOther = (difference | -difference) >> (Long.SIZE - 1);
            table[entry + STATE] += value[i] & ~onesIfOther;
            noted[left] = i;
            left -= (int) onesIfOther;
        }
        for (int k = 0; k < left; k++) {
            probe(noted[k]);
        }
    }

    /** Adds one pair of the batch. */
    private void probe(int index) throws IOException, TaskException {
        int entry = places[index];
        long first = firsts[index];
        long second = seconds[index];
        while (entries[entry] != first || entries[entry + 1] != second) {
            if (entries[entry + 1] == 0) {
                insert(entry, first, second, values, index);
                return;
            }
            entry = next(entry);
        }
        update(entry, values, index);
    }

    private void update(int entry, long[] batch, int index) throws IOException, TaskException {
        if (!aggregate.add(entries, entry + STATE, batch, index * valueLength)) {
            int id = entry / entryLength;
            encode(id);
            overflow.add(keyArray(id), keyOffset(id), length(id), encoded.bytes(), 0, encoded.length());
            aggregate.begin(entries, entry + STATE, batch, index * valueLength);
        }
    }

    private void encode(int id) {
        encoded.clear();
        aggregate.encode(entries, id * entryLength + STATE, encoded);
    }

    /** Inserts the batched long keys, after a first pass that prefetches their entries. */
    private void addLongKeys() throws IOException, TaskException {
        long sum = 0;
        for (int i = 0; i < longKeys.count(); i++) {
            sum += entries[entryOf(longKeys.hash(i))];
        }
        touched = sum;
        for (int i = 0; i < longKeys.count(); i++) {
            addLongKey(longKeys.bytes(), longKeys.offset(i), longKeys.length(i), longKeys.hash(i), i);
        }
        longKeys.clear();
    }

    private void addLongKey(byte[] bytes, int offset, int length, long hash, int index)
            throws IOException, TaskException {
        long first = KeyBytes.fullWord(bytes, offset);
        long tag = hash << HASH_SHIFT;
        int entry = entryOf(hash);
        while (entries[entry] != first || !isLongKey(entry, tag, bytes, offset, length)) {
            if (entries[entry + 1] == 0) {
                insert(
                        entry,
                        first,
                        tag | (long) append(bytes, offset, length) << Byte.SIZE | LONG_KEY,
                        longKeyValues,
                        index);
                return;
            }
            entry = next(entry);
        }
        update(entry, longKeyValues, index);
    }

    private boolean isLongKey(int entry, long tag, byte[] bytes, int offset, int length) {
        long second = entries[entry + 1];
        int at = arenaOffset(second);
        return isLong(second)
                && (second ^ tag) >>> HASH_SHIFT == 0
                && arenaKeyLength(second) == length
                && Arrays.equals(arena, at, at + length, bytes, offset, offset + length);
    }

    private static long hash(long first, long second) {
        long hash = ((first * MIX_1) ^ Long.rotateLeft(second * MIX_2, Integer.SIZE)) * MIX_1;
        return hash ^ (hash >>> 32);
    }

    private int entryOf(long hash) {
        return ((int) hash & mask) * entryLength;
    }

    private int next(int entry) {
        int next = entry + entryLength;
        return next == entries.length ? 0 : next;
    }

    private static boolean isLong(long second) {
        return (second & 0xff) == LONG_KEY;
    }

    /** Returns the arena offset of a long key. The key's length is stored just before it. */
    private static int arenaOffset(long second) {
        return (int) (second >>> Byte.SIZE) & Integer.MAX_VALUE;
    }

    private int arenaKeyLength(long second) {
        return (int) KeyBytes.fullWord(arena, arenaOffset(second) - Long.BYTES);
    }

    private int append(byte[] bytes, int offset, int length) {
        long needed = (long) arenaLength + Long.BYTES + length;
        if (needed > arena.length) {
            if (needed > Integer.MAX_VALUE - 8) {
                throw new IllegalArgumentException("a key of " + length + " bytes is too large: the limit is 1 GiB");
            }
            arena = Arrays.copyOf(arena, (int) Math.min(Integer.MAX_VALUE - 8, Math.max(needed, arena.length * 2L)));
        }
        int at = arenaLength + Long.BYTES;
        KeyBytes.putWord(arena, arenaLength, length);
        System.arraycopy(bytes, offset, arena, at, length);
        arenaLength = at + length;
        return at;
    }

    private void insert(int entry, long first, long second, long[] batch, int index) {
        entries[entry] = first;
        entries[entry + 1] = second;
        aggregate.begin(entries, entry + STATE, batch, index * valueLength);
        size++;
    }

    /** Returns whether a full batch of short keys and one of long keys fit. Grows the table if the budget allows. */
    private boolean hasRoom() {
        int capacity = capacity();
        if (size + 2 * BATCH < capacity - (capacity >> FREE_SHIFT)) {
            return bytes(capacity) <= budget || arenaLength <= budget / 2;
        }
        if (bytes(2L * capacity) > budget) {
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
            long second = old[from + 1];
            if (second != 0) {
                long hash = isLong(second) ? second >>> HASH_SHIFT : hash(old[from], second);
                int entry = entryOf(hash);
                while (entries[entry + 1] != 0) {
                    entry = next(entry);
                }
                copy(old, from, entry);
            }
        }
    }

    /** Copies an entry. For so few elements, a loop is faster than {@code System.arraycopy}. */
    private void copy(long[] source, int from, int to) {
        for (int i = 0; i < entryLength; i++) {
            entries[to + i] = source[from + i];
        }
    }

    /** Sorts the table and writes all partitions to a run file. The table must be cleared afterwards. */
    void writeTo(RunWriter out, KeyPartitioner partitioner) throws IOException, TaskException {
        moveTogether();
        if (partitionOf.length < size) {
            partitionOf = new int[capacity()];
        }
        for (int id = 0; id < size; id++) {
            if ((id & (AHEAD - 1)) == 0) {
                touched = touchLongKeys(id, Math.min(id + AHEAD, size));
            }
            partitionOf[id] = partitioner.partition(keyArray(id), keyOffset(id), length(id));
        }
        order.sort(size, partitionOf, this);
        for (int partition = 0; partition < partitioner.partitions(); partition++) {
            int end = order.start(partition + 1);
            for (int i = order.start(partition); i < end; i++) {
                if ((i & (AHEAD - 1)) == 0) {
                    touched = touchLongKeys(order, i, Math.min(i + AHEAD, end));
                }
                int id = order.id(i);
                encode(id);
                out.append(keyArray(id), keyOffset(id), length(id), encoded.bytes(), 0, encoded.length());
            }
            out.endPartition();
        }
    }

    /** Prefetches the long keys among the next ids, as {@link PartitionOrder#touch} does for entries. */
    private long touchLongKeys(int from, int to) {
        long sum = 0;
        for (int id = from; id < to; id++) {
            sum += touchLongKey(entries[id * entryLength + 1]);
        }
        return sum;
    }

    private long touchLongKeys(PartitionOrder sorted, int from, int to) {
        long sum = sorted.touch(entries, entryLength, from, to);
        for (int i = from; i < to && arenaLength > 0; i++) {
            sum += touchLongKey(entries[sorted.id(i) * entryLength + 1]);
        }
        return sum;
    }

    private long touchLongKey(long second) {
        if (!isLong(second)) {
            return 0;
        }
        int at = arenaOffset(second);
        return (long) arena[at - Long.BYTES] + arena[Math.min(at + CACHE_LINE - Long.BYTES, arenaLength - 1)];
    }

    /** Compacts the used entries, so that their indexes can serve as sort ids. No pairs can be added afterwards. */
    void moveTogether() {
        int to = 0;
        for (int from = 0; from < entries.length; from += entryLength) {
            long second = entries[from + 1];
            copy(entries, from, to); // Copying free entries too is cheaper than an unpredictable branch.
            to += entryLength & (int) ((second | -second) >> (Long.SIZE - 1));
        }
    }

    /**
     * Returns the array that holds a key: the arena for a long key, or {@code inline} after copying a short key into
     * it.
     */
    private byte[] keyArray(int id) {
        int entry = id * entryLength;
        if (isLong(entries[entry + 1])) {
            return arena;
        }
        KeyBytes.putWord(inline, 0, entries[entry]);
        KeyBytes.putWord(inline, Long.BYTES, entries[entry + 1]);
        return inline;
    }

    private int keyOffset(int id) {
        long second = entries[id * entryLength + 1];
        return isLong(second) ? arenaOffset(second) : 0;
    }

    /** Returns the length of a key in bytes. */
    int length(int id) {
        long second = entries[id * entryLength + 1];
        return isLong(second) ? arenaKeyLength(second) : (int) (second & 0xff) - 1;
    }

    /** Returns the first long of the state of a key. */
    long value(int id) {
        return entries[id * entryLength + STATE];
    }

    @Override
    public void words(int[] ids, int from, int count, int depth, long[] target) {
        for (int i = 0; i < count; i++) {
            target[i] = word(ids[from + i], depth);
        }
    }

    /** Returns the {@link KeyBytes#sortWord} of a key at byte offset {@code depth}. */
    long word(int id, int depth) {
        long second = entries[id * entryLength + 1];
        if (!isLong(second)) {
            return sortWord(entries[id * entryLength], second, depth);
        } else if (depth == 0) {
            return (entries[id * entryLength] & ~0xffL) | Long.BYTES;
        }
        return KeyBytes.sortWord(arena, arenaOffset(second) + depth, arenaKeyLength(second) - depth);
    }

    /** Returns the {@link KeyBytes#sortWord} of a short key that is stored in two longs. */
    private static long sortWord(long first, long second, int depth) {
        int length = (int) (second & 0xff) - 1;
        if (length <= depth) {
            return 0;
        }
        long eight = depth == 0 ? first : later(first, second & ~0xffL, depth);
        return (eight & ~0xffL) | Math.min(length - depth, Long.BYTES);
    }

    /** Returns 8 bytes of the two words, starting at byte offset 7 or 14. */
    private static long later(long first, long second, int depth) {
        int bits = depth * Byte.SIZE;
        return depth < Long.BYTES ? (first << bits) | (second >>> (Long.SIZE - bits)) : second << (bits - Long.SIZE);
    }
}
