package dev.jangada.api.plan;

import dev.jangada.api.ByteSink;
import dev.jangada.api.CombineFunction;
import dev.jangada.api.JobDefinitionException;
import dev.jangada.api.ReduceFunction;
import dev.jangada.api.Type;
import dev.jangada.api.Utf8;
import dev.jangada.api.Values;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** Keeps the greatest values of a key, a bounded number of them: by an order, and by their encoding where they are equal in it. */
final class TopValues {
    /** So many are held in memory. */
    private static final int MOST = 100_000;

    private final int most;
    private final Type<Object> type;

    /** Takes values of a type that are {@link Tagged} with their order, or plain values, which are their own order. */
    TopValues(int most, Type<Object> type) {
        if (most < 1 || most > MOST) {
            throw new JobDefinitionException("top(" + most + "): keep 1 to " + MOST + " values of a key");
        }
        this.most = most;
        this.type = type;
    }

    CombineFunction<Object, Object> combine() {
        return (key, values, out) -> emit(values, out::emit);
    }

    ReduceFunction<Object, Object, Object, Object> reduce() {
        return (key, values, out) ->
                emit(values, value -> out.emit(key, value instanceof Tagged tagged ? tagged.value() : value));
    }

    private void emit(Values<Object> values, Consumer<Object> out) {
        PriorityQueue<Ranked> greatest = new PriorityQueue<>();
        ByteSink encoded = new ByteSink(64);
        for (Object value : values) {
            encoded.clear();
            if (value instanceof Tagged tagged) {
                Utf8 order = tagged.tag();
                encoded.write(order.bytes(), order.offset(), order.length());
            } else {
                type.encode(value, encoded);
            }
            int ofOrder = encoded.length();
            type.encode(value, encoded);
            Ranked least = greatest.peek();
            boolean hasRoom = greatest.size() < most;
            if (hasRoom
                    || (least != null && least.compareTo(new Ranked(encoded.bytes(), ofOrder, encoded.length())) < 0)) {
                greatest.add(new Ranked(Arrays.copyOf(encoded.bytes(), encoded.length()), ofOrder, encoded.length()));
            }
            if (greatest.size() > most) {
                greatest.remove();
            }
        }
        Type.Decoder<Object> decoder = type.decoder();
        List<Ranked> descending =
                greatest.stream().sorted(Comparator.reverseOrder()).toList();
        for (Ranked each : descending) {
            out.accept(decoder.decode(each.bytes, each.ofOrder, each.length - each.ofOrder));
        }
    }

    /** Compares values by their order, and where they are equal in it takes the one with the lesser encoding for greater. */
    private static final class Ranked implements Comparable<Ranked> {
        private final byte[] bytes;
        private final int ofOrder;
        private final int length;

        Ranked(byte[] bytes, int ofOrder, int length) {
            this.bytes = bytes;
            this.ofOrder = ofOrder;
            this.length = length;
        }

        @Override
        public int compareTo(Ranked other) {
            int order = Arrays.compareUnsigned(bytes, 0, ofOrder, other.bytes, 0, other.ofOrder);
            return order != 0
                    ? order
                    : Arrays.compareUnsigned(other.bytes, other.ofOrder, other.length, bytes, ofOrder, length);
        }
    }
}
