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
import java.util.Collections;
import java.util.List;

/**
 * The build side of a broadcast join: an open-addressing hash table of encoded pairs. Values are decoded only on lookup.
 * One thread adds the pairs and calls {@link #index}. After that the table is immutable, and tasks share it.
 *
 * <p>All pairs are stored in one array: the position of the previous pair with the same key, the lengths of the key and
 * the value, the key, and the value. A slot holds the position of a key's last pair. Its other bits are from the key's
 * hash, so a lookup that fails rarely reads a pair. A position is an offset plus one, and 0 stands for none.
 */
final class BroadcastHashTable {
    private static final int LINK_BYTES = Integer.BYTES;

    private final ByteSink pairs;
    private int count;
    private int[] slots = new int[0];
    private int positionMask;

    /** Creates a table for pairs whose {@linkplain #bytes sizes} add up to about {@code bytes}. */
    BroadcastHashTable(long bytes) {
        pairs = new ByteSink(Math.toIntExact(bytes + Long.BYTES));
    }

    /** Returns the size of a pair in the table, without its slot. */
    static long bytes(int keyLength, int valueLength) {
        return (long) LINK_BYTES + Varint.size(keyLength) + Varint.size(valueLength) + keyLength + valueLength;
    }

    void add(byte[] key, int keyLength, byte[] value, int valueOffset, int valueLength) {
        for (int i = 0; i < LINK_BYTES; i++) {
            pairs.write((byte) 0);
        }
        Varint.write(pairs, keyLength);
        Varint.write(pairs, valueLength);
        pairs.write(key, 0, keyLength);
        pairs.write(value, valueOffset, valueLength);
        count++;
    }

    /** Fills the slots. They take 6 bytes for each pair, and a third of them stay free. */
    BroadcastHashTable index() {
        byte[] bytes = pairs.bytes();
        slots = new int[1 + count + count / 2];
        positionMask = -1 >>> Integer.numberOfLeadingZeros(pairs.length() + 1);
        for (int pair = 0; pair < pairs.length(); pair = valueOffset(bytes, pair) + valueLength(bytes, pair)) {
            long hash = KeyBytes.hash(bytes, keyOffset(bytes, pair), keyLength(bytes, pair));
            int slot = slot(hash, bytes, keyOffset(bytes, pair), keyLength(bytes, pair));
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

    /** Returns the slot that holds a key, or the free slot where it belongs. */
    private int slot(long hash, byte[] key, int offset, int length) {
        byte[] bytes = pairs.bytes();
        int slot = (int) ((Integer.toUnsignedLong((int) hash) * slots.length) >>> Integer.SIZE);
        for (; slots[slot] != 0; slot = slot + 1 == slots.length ? 0 : slot + 1) {
            if (((slots[slot] ^ tag(hash)) & ~positionMask) == 0) {
                int pair = (slots[slot] & positionMask) - 1;
                int at = keyOffset(bytes, pair);
                if (Arrays.equals(bytes, at, at + keyLength(bytes, pair), key, offset, offset + length)) {
                    break;
                }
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
    StepResults.BuildTable view(ElementTypes types) {
        Type<Object> keyType = types.keyType().orElseThrow();
        Type.Decoder<Object> values = TypedValues.copyingDecoder(types.valueType());
        ByteSink encoded = new ByteSink(64);
        return (key, limit) -> {
            encoded.clear();
            keyType.encode(key, encoded);
            long hash = KeyBytes.hash(encoded.bytes(), 0, encoded.length());
            int position = slots[slot(hash, encoded.bytes(), 0, encoded.length())] & positionMask;
            return position == 0 ? List.of() : values(position, limit, values);
        };
    }

    private List<Object> values(int last, int limit, Type.Decoder<Object> decoder) {
        byte[] bytes = pairs.bytes();
        List<Object> found = new ArrayList<>(1);
        for (int position = last; position != 0 && found.size() < limit; position = previous(bytes, position - 1)) {
            found.add(decoder.decode(bytes, valueOffset(bytes, position - 1), valueLength(bytes, position - 1)));
        }
        Collections.reverse(found);
        return found;
    }
}
