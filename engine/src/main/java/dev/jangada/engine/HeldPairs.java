package dev.jangada.engine;

import dev.jangada.api.ByteSink;
import dev.jangada.api.Type;
import dev.jangada.api.plan.KeyBytes;
import dev.jangada.api.plan.StepResults;
import dev.jangada.api.plan.Written;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.Varint;
import dev.jangada.engine.user.TypedValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Holds pairs in memory as bytes, in a hash table with chains, and makes objects only of those that are asked for. Owned by one
 * thread.
 *
 * <p>Before each pair are the place of the next one in its chain, its length and that of its key. Places begin at 1; 0 is none.
 */
final class HeldPairs implements StepResults.Held {
    private static final int HEADER = Long.BYTES;
    private static final int FEWEST = 1 << 10;

    private final Type<Object> keyType;
    private final Type.Decoder<Object> values;
    private final ByteSink pairs;
    private final ByteSink wanted = new ByteSink(64);
    private int count;
    /** Where chains begin, by the last bits of the hashes of their keys; empty until all pairs are there. */
    private int[] chains = new int[0];

    /** With room for about as many bytes of pairs. */
    HeldPairs(Written types, long bytes) {
        this.keyType = types.keyType().orElseThrow();
        this.values = TypedValues.lasting(types.valueType());
        this.pairs = new ByteSink(Math.toIntExact(bytes + bytes / 2));
    }

    /** Adds the pair that a cursor is at. */
    void add(RecordCursor pair) {
        int keyLength = pair.keyLength();
        pairs.writeLong((long) Varint.size(keyLength) + keyLength + pair.valueLength());
        Varint.write(pairs, keyLength);
        pairs.write(pair.bytes(), pair.keyOffset(), keyLength);
        pairs.write(pair.bytes(), pair.valueOffset(), pair.valueLength());
        count++;
    }

    /** Puts each pair before those of its chain. */
    private void link() {
        chains = new int[Integer.highestOneBit(Math.max(FEWEST, count)) * 4];
        byte[] bytes = pairs.bytes();
        int at = 0;
        while (at < pairs.length()) {
            int length = (int) KeyBytes.eight(bytes, at);
            int keyLength = Varint.read(bytes, at + HEADER);
            int chain = chain(bytes, at + HEADER + Varint.size(keyLength), keyLength);
            KeyBytes.putWord(bytes, at, (long) chains[chain] << Integer.SIZE | length);
            chains[chain] = at + 1;
            at += HEADER + length;
        }
    }

    private int chain(byte[] bytes, int offset, int length) {
        return (int) KeyBytes.hash(bytes, offset, length) & (chains.length - 1);
    }

    @Override
    public List<Object> of(Object key) {
        if (chains.length == 0) {
            link();
        }
        wanted.clear();
        keyType.encode(key, wanted);
        byte[] bytes = pairs.bytes();
        List<Object> found = new ArrayList<>(1);
        for (int place = chains[chain(wanted.bytes(), 0, wanted.length())]; place != 0; ) {
            int at = place - 1 + HEADER;
            long header = KeyBytes.eight(bytes, place - 1);
            int keyLength = Varint.read(bytes, at);
            int keyAt = at + Varint.size(keyLength);
            int valueAt = keyAt + keyLength;
            if (Arrays.equals(bytes, keyAt, valueAt, wanted.bytes(), 0, wanted.length())) {
                found.add(values.decode(bytes, valueAt, at + (int) header - valueAt));
            }
            place = (int) (header >>> Integer.SIZE);
        }
        Collections.reverse(found); // The last pair is the first of its chain.
        return found;
    }
}
