package dev.jangada.engine.source;

import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.engine.run.Varint;
import dev.jangada.engine.user.TypedValues;
import dev.jangada.planner.graph.StepResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The build side of a broadcast join: an open-addressing hash table of encoded pairs. Values are decoded only on lookup.
 * One thread adds the pairs and calls {@link #index}. After that the table is immutable, and tasks share it.
 *
 * <p>All pairs are stored in one array: the position of the next pair with the same key, the lengths of the key and the
 * value, the key, and the value. A slot holds the high half of a key's hash and the position of its first pair, so a
 * lookup that fails rarely reads a pair. A position is an offset plus one, and 0 stands for none.
 */
final class BroadcastHashTable {
    private static final int NEXT_BYTES = Integer.BYTES;
    private static final long POSITION_MASK = 0xffff_ffffL;
    private static final int MIN_SLOTS = 1 << 4;

    private final ByteSink pairs;
    private int count;
    private long[] slots = new long[0];

    /** Creates a table for pairs whose {@linkplain #bytes sizes} add up to about {@code bytes}. */
    BroadcastHashTable(long bytes) {
        pairs = new ByteSink(Math.toIntExact(bytes + Long.BYTES));
    }

    /** Returns the size of a pair in the table, without its slot. */
    static long bytes(int keyLength, int valueLength) {
        return (long) NEXT_BYTES + Varint.size(keyLength) + Varint.size(valueLength) + keyLength + valueLength;
    }

    void add(byte[] key, int keyLength, byte[] value, int valueOffset, int valueLength) {
        for (int i = 0; i < NEXT_BYTES; i++) {
            pairs.write((byte) 0);
        }
        Varint.write(pairs, keyLength);
        Varint.write(pairs, valueLength);
        pairs.write(key, 0, keyLength);
        pairs.write(value, valueOffset, valueLength);
        count++;
    }

    /** Fills the slots. Pairs are linked from last to first, so that the values of a key keep their order. */
    BroadcastHashTable index() {
        byte[] bytes = pairs.bytes();
        int[] offsets = new int[count];
        for (int i = 1; i < count; i++) {
            offsets[i] = valueOffset(bytes, offsets[i - 1]) + valueLength(bytes, offsets[i - 1]);
        }
        slots = new long[Integer.highestOneBit(Math.max(MIN_SLOTS, count + count / 2)) * 2];
        for (int i = count - 1; i >= 0; i--) {
            int pair = offsets[i];
            long hash = KeyBytes.hash(bytes, keyOffset(bytes, pair), keyLength(bytes, pair));
            int slot = slot(hash, bytes, keyOffset(bytes, pair), keyLength(bytes, pair));
            for (int b = 0; b < NEXT_BYTES; b++) {
                bytes[pair + b] = (byte) (slots[slot] >>> (Byte.SIZE * (NEXT_BYTES - 1 - b)));
            }
            slots[slot] = (hash & ~POSITION_MASK) | (pair + 1);
        }
        return this;
    }

    /** Returns the slot that holds a key, or the free slot where it belongs. */
    private int slot(long hash, byte[] key, int offset, int length) {
        byte[] bytes = pairs.bytes();
        int mask = slots.length - 1;
        for (int slot = (int) hash & mask; ; slot = (slot + 1) & mask) {
            long entry = slots[slot];
            if (entry == 0) {
                return slot;
            } else if (((entry ^ hash) & ~POSITION_MASK) == 0) {
                int pair = (int) entry - 1;
                int at = keyOffset(bytes, pair);
                if (Arrays.equals(bytes, at, at + keyLength(bytes, pair), key, offset, offset + length)) {
                    return slot;
                }
            }
        }
    }

    private static int next(byte[] bytes, int pair) {
        return (int) (KeyBytes.word(bytes, pair, NEXT_BYTES) >>> Integer.SIZE);
    }

    private static int keyLength(byte[] bytes, int pair) {
        return Varint.read(bytes, pair + NEXT_BYTES);
    }

    private static int valueLength(byte[] bytes, int pair) {
        return Varint.read(bytes, pair + NEXT_BYTES + Varint.size(keyLength(bytes, pair)));
    }

    private static int keyOffset(byte[] bytes, int pair) {
        return pair + NEXT_BYTES + Varint.size(keyLength(bytes, pair)) + Varint.size(valueLength(bytes, pair));
    }

    private static int valueOffset(byte[] bytes, int pair) {
        return keyOffset(bytes, pair) + keyLength(bytes, pair);
    }

    /** Returns a view for one thread, which encodes keys and decodes values with the given types. */
    StepResults.BuildTable view(ElementTypes types) {
        Type<Object> keyType = types.keyType().orElseThrow();
        Type.Decoder<Object> values = TypedValues.copyingDecoder(types.valueType());
        ByteSink encoded = new ByteSink(64);
        return key -> {
            encoded.clear();
            keyType.encode(key, encoded);
            long hash = KeyBytes.hash(encoded.bytes(), 0, encoded.length());
            int position = (int) slots[slot(hash, encoded.bytes(), 0, encoded.length())];
            return position == 0 ? List.of() : values(position, values);
        };
    }

    private List<Object> values(int first, Type.Decoder<Object> decoder) {
        byte[] bytes = pairs.bytes();
        List<Object> found = new ArrayList<>(1);
        for (int position = first; position != 0; position = next(bytes, position - 1)) {
            found.add(decoder.decode(bytes, valueOffset(bytes, position - 1), valueLength(bytes, position - 1)));
        }
        return found;
    }
}
