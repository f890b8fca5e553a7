package dev.jangada.engine.source;

import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.Varint;
import dev.jangada.engine.user.TypedValues;
import dev.jangada.planner.graph.StepResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The build side of a broadcast join: a chained hash table of encoded pairs. Values are decoded only on lookup. Owned
 * by one thread.
 *
 * <p>All pairs are stored in one array. Each has a header with the position of the next pair in its chain, its length
 * and its key length. A position is an offset plus one, and 0 ends a chain.
 */
final class BroadcastHashTable implements StepResults.BuildTable {
    private static final int HEADER = Long.BYTES;
    private static final int MIN_BUCKETS = 1 << 10;

    private final Type<Object> keyType;
    private final Type.Decoder<Object> values;
    private final ByteSink pairs;
    private final ByteSink probeKey = new ByteSink(64);
    private int count;
    /** The head of each chain, indexed by the low bits of the key hash. Empty until the first lookup. */
    private int[] buckets = new int[0];

    /** Creates a table for about {@code bytes} bytes of pairs. */
    BroadcastHashTable(ElementTypes types, long bytes) {
        this.keyType = types.keyType().orElseThrow();
        this.values = TypedValues.copyingDecoder(types.valueType());
        this.pairs = new ByteSink(Math.toIntExact(bytes + bytes / 2));
    }

    /** Adds the current pair of a cursor. All pairs must be added before the first lookup. */
    void add(RecordCursor pair) {
        int keyLength = pair.keyLength();
        pairs.writeLong((long) Varint.size(keyLength) + keyLength + pair.valueLength());
        Varint.write(pairs, keyLength);
        pairs.write(pair.bytes(), pair.keyOffset(), keyLength);
        pairs.write(pair.bytes(), pair.valueOffset(), pair.valueLength());
        count++;
    }

    /** Builds the chains by inserting each pair at the head of its chain. */
    private void link() {
        buckets = new int[Integer.highestOneBit(Math.max(MIN_BUCKETS, count)) * 4];
        byte[] bytes = pairs.bytes();
        int at = 0;
        while (at < pairs.length()) {
            int length = (int) KeyBytes.fullWord(bytes, at);
            int keyLength = Varint.read(bytes, at + HEADER);
            int chain = chain(bytes, at + HEADER + Varint.size(keyLength), keyLength);
            KeyBytes.putWord(bytes, at, (long) buckets[chain] << Integer.SIZE | length);
            buckets[chain] = at + 1;
            at += HEADER + length;
        }
    }

    private int chain(byte[] bytes, int offset, int length) {
        return (int) KeyBytes.hash(bytes, offset, length) & (buckets.length - 1);
    }

    @Override
    public List<Object> lookup(Object key) {
        if (buckets.length == 0) {
            link();
        }
        probeKey.clear();
        keyType.encode(key, probeKey);
        byte[] bytes = pairs.bytes();
        List<Object> found = new ArrayList<>(1);
        for (int place = buckets[chain(probeKey.bytes(), 0, probeKey.length())]; place != 0; ) {
            int at = place - 1 + HEADER;
            long header = KeyBytes.fullWord(bytes, place - 1);
            int keyLength = Varint.read(bytes, at);
            int keyAt = at + Varint.size(keyLength);
            int valueAt = keyAt + keyLength;
            if (Arrays.equals(bytes, keyAt, valueAt, probeKey.bytes(), 0, probeKey.length())) {
                found.add(values.decode(bytes, valueAt, at + (int) header - valueAt));
            }
            place = (int) (header >>> Integer.SIZE);
        }
        Collections.reverse(found); // A chain is in reverse insertion order.
        return found;
    }
}
