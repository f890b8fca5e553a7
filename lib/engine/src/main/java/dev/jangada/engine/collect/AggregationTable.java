package dev.jangada.engine.collect;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.common.KeyBytes;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.KeyText;
import dev.jangada.planner.aggregate.GroupStates;
import java.io.IOException;
import java.util.Arrays;

/**
 * An open-addressing hash table that holds the {@link GroupStates state} of each key, without allocating objects. Short
 * keys are stored in the entry, so a lookup costs one cache miss. They have up to 15 bytes, or up to 39 if the first
 * key suggests that. Longer keys are stored in an arena. Pairs are inserted in batches, so that their cache misses
 * overlap. Owned by one thread.
 *
 * <p>A row of a batch comes with its key, or with the entry that was found for that key before. Which of the two it is
 * changes neither the table nor the end of the batch.
 *
 * <p>Groups are numbered in the order of their first row. The size of the table has a fixed limit, and every attempt
 * starts with a new table. When it is full therefore depends only on the pairs, and not on the worker.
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
final class AggregationTable {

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
    /** The number of entries that are prefetched together while the table is written. */
    private static final int AHEAD = 1 << 5;

    /** The limit of the entries, the long keys and the objects of the states together. */
    static final long MAX_BYTES = 32 << 20;

    private static final int SMALLEST = 4 * BATCH;
    /** The entry of a larger key must not be remembered. */
    static final int MAX_KNOWN_KEY_BYTES = 1 << 9;

    /** A batch is full once such large keys exceed this size. */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private static final int SMALLEST_ARENA = 1 << 10;
    /** At least {@code capacity >> FREE_SHIFT} entries, a quarter, stay free. */
    private static final int FREE_SHIFT = 2;

    private static final long MIX_1 = 0x9E3779B97F4A7C15L; // 2^64 / golden ratio
    private static final long MIX_2 = 0xC2B2AE3D27D4EB4FL; // the second prime of xxHash64

    private final GroupStates states;
    private int entryLength;
    private int tailLength;
    private boolean hasFirstKey;

    private long[] entries = {};
    private int mask = SMALLEST - 1;
    private int size;

    /** The position of the entry of each group. */
    private int[] groups = new int[SMALLEST];

    private byte[] arena = new byte[SMALLEST_ARENA];
    private int arenaLength;

    private final long[] firsts = new long[BATCH];
    private final long[] seconds = new long[BATCH];
    private final long[] tails = new long[BATCH * MAX_TAIL];
    private final int[] places = new int[BATCH];
    private final int[] displaced = new int[BATCH];

    /** The number of keys that wait to be looked up, and the row of each. */
    private int waiting;

    private final int[] rowOfKey = new int[BATCH];

    /** The number of rows of the batch, and the entry of each whose key does not wait. */
    private int rows;

    private final int[] found = new int[BATCH];
    private long largeKeyBytes;

    /** Changes whenever entries move or disappear. */
    private int version;

    /** The long keys that wait, and where each starts and ends. */
    private ByteSink longKeys = new ByteSink(SMALLEST_ARENA);

    private final int[] starts = new int[BATCH];
    private final int[] ends = new int[BATCH];
    private final byte[] inline = new byte[(TAIL + MAX_TAIL) * Long.BYTES];
    private final ByteSink encoded = new ByteSink(64);
    /** Assigned so that the JIT compiler does not remove the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    AggregationTable(GroupStates states) {
        this.states = states;
    }

    /** Chooses the length of an entry, given the first key. */
    private void layOut(int keyLength) {
        hasFirstKey = true;
        int words = Math.max(0, keyLength + SPARE_KEY_BYTES - INLINE + Long.BYTES - 1) / Long.BYTES;
        tailLength = words <= MAX_TAIL ? words : 0;
        entryLength = TAIL + tailLength + states.width();
        entries = new long[SMALLEST * entryLength];
    }

    private int capacity() {
        return mask + 1;
    }

    /** Returns the memory of a table with this capacity. The arena counts twice, because it grows by doubling. */
    private long bytes(long capacity) {
        return 2L * arenaLength + capacity * (entryLength * Long.BYTES + Integer.BYTES) + states.objectBytes();
    }

    /** Returns the number of distinct keys. Valid only after {@link #flush}. */
    int size() {
        return size;
    }

    /** Returns the row of the batch that the next key gets. */
    int nextRow() {
        return rows;
    }

    /** Returns a number that stays the same for as long as entries stay valid. */
    int version() {
        return version;
    }

    /** Returns whether the keys of the batch are so large that it must end. */
    boolean hasLargeKeys() {
        return largeKeyBytes >= MAX_BATCH_BYTES;
    }

    /** Adds a row whose entry is known. */
    void addFound(int entry) {
        found[rows++] = entry;
    }

    /** Adds a row with its key. */
    void add(byte[] bytes, int offset, int length) {
        rowOfKey[waiting] = rows++;
        addKey(bytes, offset, length);
    }

    private void addKey(byte[] bytes, int offset, int length) {
        int row = waiting++;
        if (length > INLINE || tailLength > 0 || !hasFirstKey) {
            addAnyKey(row, bytes, offset, length);
            return;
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
    }

    private void addAnyKey(int row, byte[] bytes, int offset, int length) {
        if (!hasFirstKey) {
            layOut(length);
        }
        boolean isShort = length <= INLINE + tailLength * Long.BYTES;
        for (int k = 0, at = INLINE; k < tailLength; k++, at += Long.BYTES) {
            tails[row * MAX_TAIL + k] = isShort ? KeyBytes.word(bytes, offset + at, length - at) : 0;
        }
        if (!isShort) {
            addLongKey(row, bytes, offset, length);
            return;
        }
        firsts[row] = KeyBytes.word(bytes, offset, length);
        seconds[row] = (KeyBytes.word(bytes, offset + Long.BYTES, length - Long.BYTES) & ~0xffL) | (length + 1);
    }

    /** The row gets the arena offset 0, which no entry has. */
    private void addLongKey(int row, byte[] bytes, int offset, int length) {
        firsts[row] = KeyBytes.fullWord(bytes, offset);
        seconds[row] = KeyBytes.hash(bytes, offset, length) << HASH_SHIFT | LONG_KEY;
        starts[row] = longKeys.length();
        longKeys.write(bytes, offset, length);
        ends[row] = longKeys.length();
        largeKeyBytes += length > MAX_KNOWN_KEY_BYTES ? length : 0;
    }

    /**
     * Looks up the waiting keys, and returns the entry of each row of the batch.
     *
     * @param inserts whether a new key gets an entry. Otherwise it gets {@link KnownKeys#NONE}
     */
    int[] resolve(boolean inserts) {
        if (waiting == 1) { // This avoids the overhead of a batch.
            places[0] = entryOf(hash(withTail(firsts[0], tails, 0), seconds[0]));
            found[rowOfKey[0]] = probe(0, inserts);
        } else if (waiting > 1) {
            findPlaces();
            findGroups(inserts);
            for (int i = 0; i < waiting; i++) {
                found[rowOfKey[i]] = places[i];
            }
        }
        waiting = 0;
        if (longKeys.length() > 2 * MAX_BATCH_BYTES) {
            longKeys = new ByteSink(SMALLEST_ARENA); // Do not retain the memory of a huge key.
        }
        longKeys.clear();
        return found;
    }

    /**
     * Updates the state of each row's group, and starts the next batch. Returns false if the table is full, and must be
     * {@link #drainTo drained}.
     *
     * @throws Exception if a user's aggregate throws it
     */
    boolean flush() throws Exception {
        states.update(entries, resolve(true), TAIL + tailLength, rows);
        discardRows();
        return hasRoom();
    }

    /** Starts the next batch without updating a state. No key may wait. */
    void discardRows() {
        rows = 0;
        largeKeyBytes = 0;
    }

    /** Returns the entry for the key of the next row, which must then be added. It inserts the key if it is new. */
    int insert(byte[] bytes, int offset, int length) {
        add(bytes, offset, length);
        return resolve(true)[--rows];
    }

    /** Returns {@link GroupStates.Ranking#threshold} for an entry. */
    long threshold(GroupStates.Ranking ranking, int entry) {
        return ranking.threshold(entries, entry + TAIL + tailLength);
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
    private void findGroups(boolean inserts) {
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
            places[displaced[k]] = probe(displaced[k], inserts);
        }
    }

    /** Returns the entry for a waiting key. */
    private int probe(int row, boolean inserts) {
        long first = firsts[row];
        long second = seconds[row];
        for (int entry = places[row]; ; entry = next(entry)) {
            long stored = entries[entry + 1];
            if (entries[entry] == first
                    && ((stored == second && tailDifference(entry, row) == 0)
                            || (isLong(second) && isLongKey(stored, row)))) {
                return entry;
            } else if (stored == 0 && !inserts) {
                return KnownKeys.NONE;
            } else if (stored == 0) {
                entries[entry] = first;
                entries[entry + 1] = isLong(second)
                        ? second | (long) append(longKeys.bytes(), starts[row], ends[row] - starts[row]) << Byte.SIZE
                        : second;
                for (int k = 0; k < tailLength; k++) {
                    entries[entry + TAIL + k] = tails[row * MAX_TAIL + k];
                }
                groups[size++] = entry;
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
            arena = Arrays.copyOf(arena, (int) Math.min(
                    Integer.MAX_VALUE - 8,
                    Math.max(needed, Math.min(MAX_BYTES / 2 + 2 * MAX_BATCH_BYTES, arena.length * 2L))));
        }
        int at = arenaLength + Long.BYTES;
        KeyBytes.putWord(arena, arenaLength, length);
        System.arraycopy(bytes, offset, arena, at, length);
        arenaLength = at + length;
        return at;
    }

    /** Returns whether another batch fits. Grows the table if the limit allows. */
    private boolean hasRoom() {
        int capacity = capacity();
        if (size + BATCH < capacity - (capacity >> FREE_SHIFT)) {
            // The entries alone may nearly reach the limit, and emptying the table would not free them.
            return bytes(capacity) <= MAX_BYTES || bytes(0) <= MAX_BYTES / 4;
        } else if (bytes(2L * capacity) > MAX_BYTES) {
            return false;
        }
        grow();
        return true;
    }

    private void grow() {
        long[] old = entries;
        version++;
        entries = new long[old.length * 2];
        mask = 2 * mask + 1;
        groups = Arrays.copyOf(groups, capacity());
        // The old entries are moved in their own order, which keeps both tables in the cache. Each leaves its new
        // place.
        for (int from = 0; from < old.length; from += entryLength) {
            long second = old[from + 1];
            if (second != 0) {
                int entry = entryOf(hash(withTail(old[from], old, from + TAIL), withoutOffset(second)));
                while (entries[entry + 1] != 0) {
                    entry = next(entry);
                }
                copy(old, from, entry);
                old[from] = entry;
            }
        }
        for (int group = 0; group < size; group++) {
            groups[group] = (int) old[groups[group]];
        }
    }

    /** Copies an entry. For so few elements, a loop is faster than {@code System.arraycopy}. */
    private void copy(long[] source, int from, int to) {
        for (int i = 0; i < entryLength; i++) {
            entries[to + i] = source[from + i];
        }
    }

    /** Appends the partial result of each group in the order of their numbers, and empties the table. */
    void drainTo(PartitionBuffers out) throws IOException, TaskException {
        for (int group = 0; group < size; group++) {
            if ((group & (AHEAD - 1)) == 0) {
                touched = touchEntries(group, Math.min(group + AHEAD, size));
            }
            int entry = groups[group];
            for (boolean hasMore = true; hasMore; ) {
                hasMore = AggregatingCollector.encode(states, entries, entry + TAIL + tailLength, encoded);
                out.add(keyArray(entry), keyOffset(entry), length(entry), encoded.bytes(), 0, encoded.length());
            }
        }
        if (size > 0) {
            Arrays.fill(entries, 0);
        }
        size = 0;
        version++;
        arenaLength = 0;
        states.clear();
    }

    /** Prefetches the entries of a range of groups, each of which may span two cache lines. */
    private long touchEntries(int from, int to) {
        long sum = 0;
        for (int group = from; group < to; group++) {
            sum += entries[groups[group]] + entries[groups[group] + entryLength - 1];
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

    /**
     * Returns the array that holds a key: the arena for a long key, or {@code inline} after copying a short key into
     * it.
     */
    private byte[] keyArray(int entry) {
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

    private int keyOffset(int entry) {
        long second = entries[entry + 1];
        return isLong(second) ? arenaOffset(second) : 0;
    }

    /** Returns the length of a key in bytes. */
    int length(int entry) {
        long second = entries[entry + 1];
        return isLong(second) ? arenaKeyLength(second) : (int) (second & 0xff) - 1;
    }

    /** Describes the key of a resolved row for a message. */
    String keyText(Type<Object> keys, int row) {
        return KeyText.of(keys, keyArray(found[row]), keyOffset(found[row]), length(found[row]));
    }
}
