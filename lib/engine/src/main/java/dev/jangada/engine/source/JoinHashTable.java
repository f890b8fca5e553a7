package dev.jangada.engine.source;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.common.KeyBytes;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.engine.run.Varint;
import dev.jangada.engine.user.TypedValues;
import dev.jangada.planner.graph.StepResults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The build side of a broadcast join: an open-addressing hash table of encoded
 * pairs. Values are decoded only on lookup. One thread adds the pairs and calls {@link #index}. After that the table is
 * immutable, and tasks share it.
 *
 * <p>All pairs are stored in one array: the position of the previous pair with the same key, the lengths of the key and
 * the value, the key, and the value. A slot holds the position of a key's last pair. Its other bits are from the key's
 * hash, so a lookup that fails rarely reads a pair. A position is an offset plus one, and 0 stands for none.
 */
public final class JoinHashTable {
    private static final int LINK_BYTES = Integer.BYTES;

    private final ByteSink pairs;
    private int count;
    private int[] slots = new int[0];
    private int positionMask;

    /** Creates a table for pairs whose {@linkplain #bytes sizes} add up to about {@code bytes}. */
    public JoinHashTable(long bytes) {
        pairs = new ByteSink(Math.toIntExact(bytes + Long.BYTES));
    }

    /** Returns the size of a pair in the table, without its slot. */
    static long bytes(int keyLength, int valueLength) {
        return (long) LINK_BYTES + Varint.size(keyLength) + Varint.size(valueLength) + keyLength + valueLength;
    }

    /** Copies an encoded pair into the table. */
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        for (int i = 0; i < LINK_BYTES; i++) {
            pairs.write((byte) 0);
        }
        Varint.write(pairs, keyLength);
        Varint.write(pairs, valueLength);
        pairs.write(key, keyOffset, keyLength);
        pairs.write(value, valueOffset, valueLength);
        count++;
    }

    /** Fills the slots. They take 6 bytes for each pair, and a third of them stay free. */
    public JoinHashTable index() {
        byte[] bytes = pairs.bytes();
        slots = new int[1 + count + count / 2];
        positionMask = -1 >>> Integer.numberOfLeadingZeros(pairs.length() + 1);
        for (int pair = 0; pair < pairs.length(); pair = valueOffset(bytes, pair) + valueLength(bytes, pair)) {
            long hash = KeyBytes.hash(bytes, keyOffset(bytes, pair), keyLength(bytes, pair));
            int slot =
                    slot(candidate(homeSlot(hash), hash), hash, bytes, keyOffset(bytes, pair), keyLength(bytes, pair));
            for (int b = 0; b < LINK_BYTES; b++) {
                bytes[pair + b] = (byte) ((slots[slot] & positionMask) >>> (Byte.SIZE * (LINK_BYTES - 1 - b)));
            }
            slots[slot] = (tag(hash) & ~positionMask) | (pair + 1);
        }
        return this;
    }

    /** Returns the middle bits of a hash. The low bits select the slot, and the high bits the partition. */
    private static int tag(long hash) {
        return (int) (hash >>> Byte.SIZE);
    }

    private int homeSlot(long hash) {
        return (int) ((Integer.toUnsignedLong((int) hash) * slots.length) >>> Integer.SIZE);
    }

    /** Returns the first slot from {@code from} on that is free or has the tag of a hash. It reads no pair. */
    private int candidate(int from, long hash) {
        int slot = from;
        while (slots[slot] != 0 && ((slots[slot] ^ tag(hash)) & ~positionMask) != 0) {
            slot = next(slot);
        }
        return slot;
    }

    private int next(int slot) {
        return slot + 1 == slots.length ? 0 : slot + 1;
    }

    /** Returns the slot that holds a key, or the free slot where it belongs. The search starts at a candidate. */
    private int slot(int candidate, long hash, byte[] key, int offset, int length) {
        byte[] bytes = pairs.bytes();
        int slot = candidate;
        for (; slots[slot] != 0; slot = candidate(next(slot), hash)) {
            int pair = (slots[slot] & positionMask) - 1;
            int at = keyOffset(bytes, pair);
            if (keyLength(bytes, pair) == length && KeyBytes.areEqual(bytes, at, key, offset, length)) {
                break;
            }
        }
        return slot;
    }

    private static int previous(byte[] bytes, int pair) {
        return (int) (KeyBytes.word(bytes, pair, LINK_BYTES) >>> Integer.SIZE);
    }

    private static int keyLength(byte[] bytes, int pair) {
        return Varint.read(bytes, pair + LINK_BYTES);
    }

    private static int valueLength(byte[] bytes, int pair) {
        return Varint.read(bytes, pair + LINK_BYTES + Varint.size(keyLength(bytes, pair)));
    }

    private static int keyOffset(byte[] bytes, int pair) {
        return pair + LINK_BYTES + Varint.size(keyLength(bytes, pair)) + Varint.size(valueLength(bytes, pair));
    }

    private static int valueOffset(byte[] bytes, int pair) {
        return keyOffset(bytes, pair) + keyLength(bytes, pair);
    }

    /** Returns a view for one thread, which encodes keys and decodes values with the given types. */
    public View view(ElementTypes types) {
        return new View(types);
    }

    /**
     * Takes a batch through each stage of a lookup before the next stage. The two stages that miss the cache have short
     * loops of independent loads, so that the processor overlaps them.
     */
    public final class View implements StepResults.BuildTable {
        /** A pair often extends into a second cache line. */
        private static final int USUAL_PAIR_BYTES = 32;

        private final Type<Object> keyType;
        private final Type.Decoder<Object> decoder;
        private final ByteSink keys = new ByteSink(MAX_KEYS * Long.BYTES);
        private final int[] starts = new int[MAX_KEYS + 1];
        private final long[] hashes = new long[MAX_KEYS];
        private final int[] found = new int[MAX_KEYS];

        /** Assigned so that the JIT compiler does not remove the prefetching loads. */
        @SuppressWarnings("UnusedVariable")
        private int touched;

        View(ElementTypes types) {
            this.keyType = types.keyType().orElseThrow();
            this.decoder = TypedValues.copyingDecoder(types.valueType());
        }

        @Override
        public Type<Object> keyType() {
            return keyType;
        }

        @Override
        public ByteSink key(int index) {
            if (index == 0) {
                keys.clear();
            }
            starts[index] = keys.length();
            return keys;
        }

        @Override
        public void lookUp(int count) {
            starts[count] = keys.length();
            for (int i = 0; i < count; i++) {
                hashes[i] = KeyBytes.hash(keys.bytes(), starts[i], starts[i + 1] - starts[i]);
                found[i] = homeSlot(hashes[i]);
            }
            touchSlots(count);
            for (int i = 0; i < count; i++) {
                found[i] = candidate(found[i], hashes[i]);
            }
            touchPairs(count);
            for (int i = 0; i < count; i++) {
                found[i] = slot(found[i], hashes[i], keys.bytes(), starts[i], starts[i + 1] - starts[i]);
            }
        }

        private void touchSlots(int count) {
            int sum = 0;
            for (int i = 0; i < count; i++) {
                sum += slots[found[i]];
            }
            touched = sum;
        }

        private void touchPairs(int count) {
            byte[] bytes = pairs.bytes();
            int sum = 0;
            for (int i = 0; i < count; i++) {
                int position = slots[found[i]] & positionMask;
                sum += bytes[position] + bytes[Math.min(position + USUAL_PAIR_BYTES, bytes.length - 1)];
            }
            touched = sum;
        }

        @Override
        public int match(int index) {
            return slots[found[index]] & positionMask;
        }

        @Override
        public List<Object> values(int last, int limit) {
            if (last == NO_MATCH) {
                return List.of();
            }
            return limit == 1 || previous(pairs.bytes(), last - 1) == 0 ? List.of(decode(last)) : all(last, limit);
        }

        private List<Object> all(int last, int limit) {
            List<Object> values = new ArrayList<>();
            for (int at = last; at != 0 && values.size() < limit; at = previous(pairs.bytes(), at - 1)) {
                values.add(decode(at));
            }
            Collections.reverse(values);
            return values;
        }

        private Object decode(int position) {
            byte[] bytes = pairs.bytes();
            return decoder.decode(bytes, valueOffset(bytes, position - 1), valueLength(bytes, position - 1));
        }
    }
}
