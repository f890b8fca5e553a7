package dev.jangada.planner.aggregate;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.TaggedValue;
import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * Keeps the best values of each group in a heap. A {@link TaggedValue} is ranked by its tag, and any other value by its
 * own encoding. Among equal ranks, the value with the smaller encoding is better.
 *
 * <p>The state is a reference to the heap and, once that is full, the first word of its worst rank. Most values are
 * dropped by a comparison with that word, before they are encoded.
 */
final class TopAccumulator extends ObjectAccumulator {
    /** A partial result ends after this size, so that a reduce task needs little memory for each of its inputs. */
    private static final int PARTIAL_BYTES = 64 << 10;

    private static final int OVERHEAD_BYTES = 96;

    private final int limit;
    private final int direction;
    private final Comparator<Ranked> worstFirst;

    @SuppressWarnings("ArrayRecordComponent")
    private record Ranked(byte[] rank, byte[] value) {
        long bytes() {
            return OVERHEAD_BYTES + (long) rank.length + value.length;
        }
    }

    TopAccumulator(Type<Object> values, int limit, boolean keepsLargest) {
        super(2, (Object) values instanceof TaggedValue.ValueType tagged ? tagged.values() : values);
        this.limit = limit;
        this.direction = keepsLargest ? 1 : -1;
        this.worstFirst = (a, b) -> {
            int order = direction * Arrays.compareUnsigned(a.rank(), b.rank());
            return order != 0 ? order : Arrays.compareUnsigned(b.value(), a.value());
        };
    }

    @Override
    void add(long[] states, int at, Object value) {
        if (value instanceof TaggedValue tagged) {
            Utf8 tag = tagged.tag();
            if (mayEnter(states, at, tag.bytes(), tag.offset(), tag.length())) {
                offer(states, at, new Ranked(tag.toByteArray(), encode(type, tagged.value())));
            }
            return;
        }
        scratch.clear();
        type.encode(value, scratch);
        if (mayEnter(states, at, scratch.bytes(), 0, scratch.length())) {
            byte[] encoded = Arrays.copyOf(scratch.bytes(), scratch.length());
            offer(states, at, new Ranked(encoded, encoded));
        }
    }

    private boolean mayEnter(long[] states, int at, byte[] rank, int offset, int length) {
        int order = Long.compareUnsigned(word(rank, offset, length), states[at + 1]);
        if (order != 0 || states[at + 1] == 0) {
            return order >= 0;
        }
        byte[] worst = heap(states, at).element().rank();
        return direction * Arrays.compareUnsigned(rank, offset, offset + length, worst, 0, worst.length) >= 0;
    }

    /** Returns an unsigned number that is at least as large for a better rank. */
    private long word(byte[] rank, int offset, int length) {
        return KeyBytes.word(rank, offset, length) ^ (direction >> 1);
    }

    private PriorityQueue<Ranked> heap(long[] states, int at) {
        if (states[at] == 0) {
            states[at] = put(0, new PriorityQueue<>(2, worstFirst), OVERHEAD_BYTES);
        }
        return Erasure.erase(get(states[at]));
    }

    private void offer(long[] states, int at, Ranked value) {
        PriorityQueue<Ranked> heap = heap(states, at);
        if (heap.size() == limit) {
            if (worstFirst.compare(value, heap.element()) <= 0) {
                return;
            }
            objectBytes -= heap.remove().bytes();
        }
        heap.add(value);
        objectBytes += value.bytes();
        if (heap.size() == limit) {
            byte[] worst = heap.element().rank();
            states[at + 1] = word(worst, 0, worst.length);
        }
    }

    /** Takes values from the heap, and writes each after a 1. A 0 ends the partial result. */
    @Override
    void write(long[] states, int at, ByteSink out) {
        PriorityQueue<Ranked> heap = heap(states, at);
        for (int start = out.length(); !heap.isEmpty() && out.length() - start < PARTIAL_BYTES; ) {
            Ranked next = heap.remove();
            PartialResult.writeNumber(1, out);
            PartialResult.writeBytes(next.rank(), out);
            PartialResult.writeBytes(next.value(), out);
        }
        PartialResult.writeNumber(0, out);
    }

    @Override
    boolean hasMore(long[] states, int at) {
        return !heap(states, at).isEmpty();
    }

    @Override
    void merge(long[] states, int at, PartialResult in) {
        while (in.readNumber() == 1) {
            offer(states, at, new Ranked(in.readBytes(), in.readBytes()));
        }
    }

    /** Returns the values as a list, the best first. */
    @Override
    Object result(long[] states, int at, long divisor, Class<?> component) {
        PriorityQueue<Ranked> heap = heap(states, at);
        Object[] values = new Object[heap.size()];
        for (int i = values.length - 1; i >= 0; i--) {
            values[i] = decode(heap.remove().value());
        }
        return Arrays.asList(values);
    }
}
