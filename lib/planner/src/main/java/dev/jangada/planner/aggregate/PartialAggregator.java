package dev.jangada.planner.aggregate;

import dev.jangada.api.function.Operator;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.Pair;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Turns the pairs of a task into pairs of key and partial result. It keeps a bounded table of groups, so that a task with
 * few keys emits few pairs. If the table fills up with keys that hardly repeat, each further pair is emitted at once and is
 * left to the combiner. Owned by the task's thread.
 */
public final class PartialAggregator implements Operator<Object, Object> {

    /** The limit on the accumulators in the table. The largest kind has about 600 bytes. */
    private static final int MAX_ACCUMULATORS = 1 << 14;

    private static final int MAX_KEY_BYTES = 4 << 20;

    private final Aggregation aggregation;
    private final AccumulatorInput input;
    private final Type<Object> keyType;
    private final Operator<Object, Object> next;
    private final ByteSink key = new ByteSink(64);

    /** In insertion order, so that the output is the same in every attempt. */
    private final Map<Utf8, Object> groups = new LinkedHashMap<>();

    private long records;
    private long keyBytes;
    private boolean isBypassed;

    public PartialAggregator(Aggregation aggregation, Type<Object> keyType, Operator<Object, Object> next) {
        this.aggregation = aggregation;
        this.input = aggregation.input();
        this.keyType = keyType;
        this.next = next;
    }

    @Override
    public void accept(Object element) throws Exception {
        Pair pair = (Pair) element;
        if (isBypassed) {
            Object partial = aggregation.empty();
            add(partial, pair.value());
            next.accept(new Pair(pair.key(), partial));
            return;
        }
        key.clear();
        keyType.encode(pair.key(), key);
        Utf8 encoded = Utf8.wrap(key.bytes(), 0, key.length());
        Object partial = groups.get(encoded);
        if (partial != null) {
            add(partial, pair.value());
            records++;
            return;
        }
        partial = aggregation.empty();
        add(partial, pair.value());
        groups.put(encoded.copy(), partial);
        records++;
        keyBytes += key.length();
        if (groups.size() * aggregation.size() >= MAX_ACCUMULATORS || keyBytes >= MAX_KEY_BYTES) {
            isBypassed = records < 2L * groups.size();
            finish();
        }
    }

    private void add(Object partial, Object record) throws Exception {
        input.add(record, (Accumulator[]) partial);
    }

    /** Emits all groups and empties the table. */
    @Override
    public void finish() throws Exception {
        Type.Decoder<Object> keys = keyType.decoder();
        for (Map.Entry<Utf8, Object> group : groups.entrySet()) {
            Utf8 encoded = group.getKey();
            next.accept(new Pair(keys.decode(encoded.bytes(), encoded.offset(), encoded.length()), group.getValue()));
        }
        groups.clear();
        records = 0;
        keyBytes = 0;
    }
}
