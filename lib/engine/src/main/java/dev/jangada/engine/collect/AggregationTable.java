package dev.jangada.engine.collect;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.planner.aggregate.GroupStates;
import java.io.IOException;
import java.util.Arrays;

/**
 * An open-addressing hash table that holds the {@link GroupStates state} of each key, without allocating objects. Short
 * keys are stored in the entry, so a lookup costs one cache miss. They have up to 15 bytes, or up to 39 if the first
 * key suggests that. Longer keys are stored in an arena. Pairs are inserted in batches, so that their cache misses
 * overlap. Owned by one thread.
 *
 * <p>With keys outside the entries, a pair took 20 ns instead of 10 ns (5 million words, 200,000 distinct). A cache of
 * frequent keys in front of the table gained nothing.
 *
 * <p>An entry consists of these longs:
 * <ol>
 * <li>The first 8 bytes of the key.
 * <li>For a short key, the next 7 bytes and then the length plus one. For a long key, some hash bits, the arena offset
 *   and {@link #LONG_KEY}. Zero marks a free entry.
 * <li>Up to three longs with the further bytes of a short key, its <i>tail</i>.
 * <li>The state, in one or more longs.
 * </ol>
 */
final class AggregationTable implements SortKeys {

    /** The position of the tail in an entry. */
    private static final int TAIL = 2;

    private static final int MAX_TAIL = 3;

    /** Later keys may be this much longer than the first, and still fit into an entry. */
    private static final int SPARE_KEY_BYTES = 2;

    private static final int INLINE = 2 * Long.BYTES - 1;
    /** Marks a long key in the lowest byte of the second long. */
    private static final int LONG_KEY = 0xff;
    /** The position of a long key's hash bits in the second long, above the arena offset. */
    private static final int HASH_SHIFT = Byte.SIZE + Integer.SIZE - 1;

    private static final int CACHE_LINE = 64;

    private static final int BATCH = GroupStates.BATCH;
    /** The number of entries that are prefetched together while the table is written in key order. */
    private static final int AHEAD = 1 << 5;

    private static final int SMALLEST = 4 * BATCH;
    /** A batch is full once its long keys exceed this size. */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private static final int SMALLEST_ARENA = 1 << 10;
    /** At least {@code capacity >> FREE_SHIFT} entries, a quarter, stay free. */
    private static final int FREE_SHIFT = 2;
    /** Memory for each key in addition to its entry: the partition number and the sort's scratch space. */
    private static final int BYTES_PER_KEY = Integer.BYTES + PartitionOrder.BYTES_PER_ID;

    private static final long MIX_1 = 0x9E3779B97F4A7C15L; // 2^64 / golden ratio
    private static final long MIX_2 = 0xC2B2AE3D27D4EB4FL; // the second prime of xxHash64

    private final PartitionOrder order = new PartitionOrder();
    private int entryLength = TAIL + 1;
    private int tailLength;
    private int stateLength = 1;
    private boolean hasFirstKey;
    private int batch = BATCH;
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
    private final long[] tails = new long[BATCH * MAX_TAIL];
    private final int[] places = new int[BATCH];
    private final int[] displaced = new int[BATCH];
    private int waiting;
    /** The long keys of the batch, and where that of each row starts and ends. */
    private ByteSink longKeys = new ByteSink(SMALLEST_ARENA);

    private final int[] starts = new int[BATCH];
    private final int[] ends = new int[BATCH];
    private final byte[] inline = new byte[(TAIL + MAX_TAIL) * Long.BYTES];
    private final ByteSink encoded = new ByteSink(64);
    /** Assigned so that the JIT compiler does not remove the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    /**
     * Empties the table for another attempt. The arrays are kept only if they fit the new budget and were reasonably
     * full, because scanning a large, sparse table is slow.
     */
    void reset(GroupStates states, int partitions, long newBudget) {
        stateLength = states.width();
        batch = states.batch();
        budget = Math.min(newBudget, 1 << 30);
        hasFirstKey = false;
        order.reset(partitions);
        if (bytes(capacity()) > budget || Math.max(size, cleared) < capacity() >> 4) {
            shrink();
        }
        clear();
    }

    private void shrink() {
        entries = new long[SMALLEST * entryLength];
        mask = SMALLEST - 1;
        arena = new byte[SMALLEST_ARENA];
        partitionOf = new int[0];
        order.shrink();
    }

    /** Chooses the length of an entry, given the first key. */
    private void layOut(int keyLength) {
        hasFirstKey = true;
        int words = Math.max(0, keyLength + SPARE_KEY_BYTES - INLINE + Long.BYTES - 1) / Long.BYTES;
        tailLength = words <= MAX_TAIL ? words : 0;
        if (entryLength != TAIL + tailLength + stateLength) {
            entryLength = TAIL + tailLength + stateLength;
            shrink();
        }
    }

    private int capacity() {
        return mask + 1;
    }

    long retainedBytes() {
        return bytes(capacity());
    }

    /** Returns the peak memory of a table with this capacity, which it reaches while it is sorted. */
    private long bytes(long capacity) {
        return arena.length
                + capacity * entryLength * Long.BYTES
                + (capacity - (capacity >> FREE_SHIFT)) * BYTES_PER_KEY;
    }

    /** Returns the number of distinct keys. Valid only after {@link #flush}. */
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
    }

    /** Returns the row of the batch that the next key gets. Its values must be staged before the key is added. */
    int nextRow() {
        return waiting;
    }

    /**
     * Adds a key to the batch. Returns whether the batch has room for another key, and need not be {@link #flush
     * flushed}.
     */
    boolean add(byte[] bytes, int offset, int length) {
        int row = waiting++;
        if (length > INLINE || tailLength > 0 || !hasFirstKey) {
            return addAnyKey(row, bytes, offset, length);
        }
        long second;
        if (offset + 2 * Long.BYTES <= bytes.length) {
            int head = Math.min(length, Long.BYTES);
            firsts[row] = KeyBytes.fullWord(bytes, offset) & KeyBytes.mask(head);
            second = KeyBytes.fullWord(bytes, offset + Long.BYTES) & KeyBytes.mask(length - head);
        } else {
            firsts[row] = KeyBytes.word(bytes, offset, length);
            second = KeyBytes.word(bytes, offset + Long.BYTES, length - Long.BYTES);
        }
        seconds[row] = second | (length + 1);
        return waiting < batch;
    }

    private boolean addAnyKey(int row, byte[] bytes, int offset, int length) {
        if (!hasFirstKey) {
            layOut(length);
        }
        boolean isShort = length <= INLINE + tailLength * Long.BYTES;
        for (int k = 0, at = INLINE; k < tailLength; k++, at += Long.BYTES) {
            tails[row * MAX_TAIL + k] = isShort ? KeyBytes.word(bytes, offset + at, length - at) : 0;
        }
        if (!isShort) {
            return addLongKey(row, bytes, offset, length);
        }
        firsts[row] = KeyBytes.word(bytes, offset, length);
        seconds[row] = (KeyBytes.word(bytes, offset + Long.BYTES, length - Long.BYTES) & ~0xffL) | (length + 1);
        return waiting < batch;
    }

    /** The row gets the arena offset 0, which no entry has. */
    private boolean addLongKey(int row, byte[] bytes, int offset, int length) {
        firsts[row] = KeyBytes.fullWord(bytes, offset);
        seconds[row] = KeyBytes.hash(bytes, offset, length) << HASH_SHIFT | LONG_KEY;
        starts[row] = longKeys.length();
        longKeys.write(bytes, offset, length);
        ends[row] = longKeys.length();
        return waiting < batch && longKeys.length() < MAX_BATCH_BYTES;
    }

    /**
     * Finds the group of each row, and updates its state. Returns false if the table must be spilled and cleared.
     *
     * @throws Exception if a user's aggregate throws it
     */
    boolean flush(GroupStates states) throws Exception {
        findPlaces();
        findGroups();
        states.update(entries, places, TAIL + tailLength, waiting);
        waiting = 0;
        if (longKeys.length() > 2 * MAX_BATCH_BYTES) {
            longKeys = new ByteSink(SMALLEST_ARENA); // Do not retain the memory of a huge key.
        }
        longKeys.clear();
        return hasRoom(states.objectBytes());
    }

    /**
     * Hashes the batched keys and prefetches their entries, each of which may span two cache lines. The loads have
     * their own short loop and are independent, so that as many cache misses as possible overlap.
     */
    private void findPlaces() {
        int count = waiting;
        for (int i = 0; i < count; i++) {
            places[i] = entryOf(hash(withTail(firsts[i], tails, i * MAX_TAIL), seconds[i]));
        }
        long[] table = entries;
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += table[places[i]] + table[places[i] + entryLength - 1];
        }
        touched = sum;
    }

    /**
     * Moves the place of each row to its entry. Most keys are in their home slot, but a branch on that is
     * unpredictable. A first pass without branches therefore queues the others.
     */
    private void findGroups() {
        long[] table = entries;
        int count = waiting;
        int left = 0;
        for (int i = 0; i < count; i++) {
            long difference =
                    (table[places[i]] ^ firsts[i]) | (table[places[i] + 1] ^ seconds[i]) | tailDifference(places[i], i);
            displaced[left] = i;
            left += (int) ((difference | -difference) >>> (Long.SIZE - 1));
        }
        if (longKeys.length() > 0) {
            long sum = 0;
            for (int i = 0; i < count; i++) {
                sum += touchLongKey(table[places[i] + 1]);
            }
            touched = sum;
        }
        for (int k = 0; k < left; k++) {
            places[displaced[k]] = probe(displaced[k]);
        }
    }

    /** Returns the entry for the key of a row, and inserts it if necessary. */
    private int probe(int row) {
        long first = firsts[row];
        long second = seconds[row];
        for (int entry = places[row]; ; entry = next(entry)) {
            long found = entries[entry + 1];
            if (entries[entry] == first
                    && ((found == second && tailDifference(entry, row) == 0)
                            || (isLong(second) && isLongKey(found, row)))) {
                return entry;
            } else if (found == 0) {
                entries[entry] = first;
                entries[entry + 1] = isLong(second)
                        ? second | (long) append(longKeys.bytes(), starts[row], ends[row] - starts[row]) << Byte.SIZE
                        : second;
                for (int k = 0; k < tailLength; k++) {
                    entries[entry + TAIL + k] = tails[row * MAX_TAIL + k];
                }
                size++;
                return entry;
            }
        }
    }

    /**
     * Returns 0 if an entry has the tail of a row. Like {@link #withTail}, it has no loop, which would be slow for 0 or
     * 1 words.
     */
    private long tailDifference(int entry, int row) {
        int at = row * MAX_TAIL;
        return tailLength == 0
                ? 0
                : (entries[entry + TAIL] ^ tails[at])
                        | (tailLength < 2 ? 0 : entries[entry + TAIL + 1] ^ tails[at + 1])
                        | (tailLength < 3 ? 0 : entries[entry + TAIL + 2] ^ tails[at + 2]);
    }

    /** Mixes a tail into the first word of its key. */
    private long withTail(long first, long[] words, int at) {
        long mixed = tailLength == 0 ? first : hash(first, words[at]);
        mixed = tailLength < 2 ? mixed : hash(mixed, words[at + 1]);
        return tailLength < 3 ? mixed : hash(mixed, words[at + 2]);
    }

    private boolean isLongKey(long second, int row) {
        int at = arenaOffset(second);
        return withoutOffset(second) == seconds[row]
                && arenaKeyLength(second) == ends[row] - starts[row]
                && KeyBytes.areEqual(arena, at, longKeys.bytes(), starts[row], ends[row] - starts[row]);
    }

    private static long withoutOffset(long second) {
        return isLong(second) ? second ^ (long) arenaOffset(second) << Byte.SIZE : second;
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

    /** Returns whether another batch fits beside the objects of the states. Grows the table if the budget allows. */
    private boolean hasRoom(long objectBytes) {
        int capacity = capacity();
        if (size + BATCH < capacity - (capacity >> FREE_SHIFT)) {
            return bytes(capacity) + objectBytes <= budget || arenaLength + objectBytes <= budget / 2;
        }
        if (bytes(2L * capacity) + objectBytes > budget) {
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
                int entry = entryOf(hash(withTail(old[from], old, from + TAIL), withoutOffset(second)));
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
    void writeTo(RunWriter out, KeyPartitioner partitioner, GroupStates states) throws IOException, TaskException {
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
                for (boolean hasMore = true; hasMore; ) {
                    hasMore = encode(id, states);
                    out.append(keyArray(id), keyOffset(id), length(id), encoded.bytes(), 0, encoded.length());
                }
            }
            out.endPartition();
        }
    }

    private boolean encode(int id, GroupStates states) throws TaskException {
        encoded.clear();
        try {
            return states.write(entries, id * entryLength + TAIL + tailLength, encoded);
        } catch (Throwable e) {
            throw UserCodeException.of("the reduce function failed for a key", e);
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
        for (int k = 0; k < tailLength; k++) {
            KeyBytes.putWord(inline, INLINE + k * Long.BYTES, entries[entry + TAIL + k]);
        }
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
        return entries[id * entryLength + TAIL + tailLength];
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
            return depth + KeyBytes.SORT_BYTES <= INLINE
                    ? sortWord(entries[id * entryLength], second, depth)
                    : KeyBytes.sortWord(keyArray(id), depth, length(id) - depth);
        } else if (depth == 0) {
            return (entries[id * entryLength] & ~0xffL) | Long.BYTES;
        }
        return KeyBytes.sortWord(arena, arenaOffset(second) + depth, arenaKeyLength(second) - depth);
    }

    /** Returns the {@link KeyBytes#sortWord} at byte offset 0 or 7 of a short key, given its first two longs. */
    private static long sortWord(long first, long second, int depth) {
        int length = (int) (second & 0xff) - 1;
        if (length <= depth) {
            return 0;
        }
        long eight = depth == 0 ? first : (first << (depth * Byte.SIZE)) | (second >>> (Long.SIZE - depth * Byte.SIZE));
        return (eight & ~0xffL) | Math.min(length - depth, Long.BYTES);
    }
}
