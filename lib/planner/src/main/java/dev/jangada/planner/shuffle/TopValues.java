package dev.jangada.planner.shuffle;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.TaggedValue;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** The combiner and reducer of {@code top}. It keeps the greatest values of each key in a bounded heap. */
public final class TopValues {
    /** Upper bound of the limit, because the values are held in memory. */
    public static final int MAX_LIMIT = 100_000;

    private final int limit;
    private final Type<Object> type;

    /** Creates the functions. A {@link TaggedValue} is ranked by its tag, and any other value by its own encoding. */
    public TopValues(int limit, Type<Object> type) {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new JobDefinitionException("top(" + limit + "): the limit must be from 1 to " + MAX_LIMIT);
        }
        this.limit = limit;
        this.type = type;
    }

    public CombineFunction<Object, Object> combine() {
        return (key, values, out) -> emit(values, out::emit);
    }

    public ReduceFunction<Object, Object, Object, Object> reduce() {
        return (key, values, out) ->
                emit(values, value -> out.emit(key, value instanceof TaggedValue tagged ? tagged.value() : value));
    }

    private void emit(Values<Object> values, Consumer<Object> out) {
        PriorityQueue<Ranked> greatest = new PriorityQueue<>();
        ByteSink encoded = new ByteSink(64);
        for (Object value : values) {
            encoded.clear();
            if (value instanceof TaggedValue tagged) {
                Utf8 order = tagged.tag();
                encoded.write(order.bytes(), order.offset(), order.length());
            } else {
                type.encode(value, encoded);
            }
            int orderLength = encoded.length();
            type.encode(value, encoded);
            Ranked least = greatest.peek();
            boolean hasRoom = greatest.size() < limit;
            if (hasRoom
                    || (least != null
                            && least.compareTo(new Ranked(encoded.bytes(), orderLength, encoded.length())) < 0)) {
                greatest.add(
                        new Ranked(Arrays.copyOf(encoded.bytes(), encoded.length()), orderLength, encoded.length()));
            }
            if (greatest.size() > limit) {
                greatest.remove();
            }
        }
        Type.Decoder<Object> decoder = type.decoder();
        List<Ranked> descending =
                greatest.stream().sorted(Comparator.reverseOrder()).toList();
        for (Ranked each : descending) {
            out.accept(decoder.decode(each.bytes, each.orderLength, each.length - each.orderLength));
        }
    }

    /** An encoded sort key and value. If sort keys are equal, the value with the smaller encoding ranks higher. */
    private static final class Ranked implements Comparable<Ranked> {
        private final byte[] bytes;
        private final int orderLength;
        private final int length;

        Ranked(byte[] bytes, int orderLength, int length) {
            this.bytes = bytes;
            this.orderLength = orderLength;
            this.length = length;
        }

        @Override
        public int compareTo(Ranked other) {
            int order = Arrays.compareUnsigned(bytes, 0, orderLength, other.bytes, 0, other.orderLength);
            return order != 0
                    ? order
                    : Arrays.compareUnsigned(other.bytes, other.orderLength, other.length, bytes, orderLength, length);
        }
    }
}
