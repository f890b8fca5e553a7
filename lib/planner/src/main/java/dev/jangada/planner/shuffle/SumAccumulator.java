package dev.jangada.planner.shuffle;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ExactAccumulator;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Adds encoded numeric records exactly, component by component, without creating objects. Owned by one thread.
 *
 * <p>An encoded sum has 8 bytes for each component, followed by any number of 9-byte correction terms. A term holds the
 * index of a {@code double} component and a {@code double} that must be added to it to obtain the exact sum.
 */
public final class SumAccumulator {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final boolean[] isDouble;
    private final long[] longSums;
    private final ExactAccumulator[] doubleSums;

    SumAccumulator(boolean[] isDouble) {
        this.isDouble = isDouble;
        this.longSums = new long[isDouble.length];
        this.doubleSums = new ExactAccumulator[isDouble.length];
        for (int i = 0; i < isDouble.length; i++) {
            if (isDouble[i]) {
                doubleSums[i] = new ExactAccumulator();
            }
        }
    }

    /** Resets the sum to zero. */
    public void clear() {
        Arrays.fill(longSums, 0);
        for (int i = 0; i < isDouble.length; i++) {
            if (isDouble[i]) {
                doubleSums[i].clear();
            }
        }
    }

    /**
     * Adds an encoded record or an encoded sum.
     *
     * @throws JobDefinitionException if an integer component overflows a {@code long}
     */
    public void add(byte[] bytes, int offset, int length) {
        int at = offset;
        for (int i = 0; i < isDouble.length; i++) {
            if (isDouble[i]) {
                doubleSums[i].addEncoded(bytes, at);
            } else {
                addLong(i, (long) LONG.get(bytes, at) ^ Long.MIN_VALUE);
            }
            at += Long.BYTES;
        }
        for (; at < offset + length; at += 1 + Double.BYTES) {
            doubleSums[bytes[at]].addEncoded(bytes, at + 1);
        }
    }

    private void addLong(int component, long number) {
        try {
            longSums[component] = Math.addExact(longSums[component], number);
        } catch (ArithmeticException e) {
            throw new JobDefinitionException("the sum overflows a long: add smaller numbers, or use another type", e);
        }
    }

    /** Encodes the exact sum and resets it to zero. */
    public void take(ByteSink out) {
        for (int i = 0; i < isDouble.length; i++) {
            if (isDouble[i]) {
                Type.DOUBLE.encode(doubleSums[i].takeNext(), out);
            } else {
                Type.LONG.encodeLong(longSums[i], out);
                longSums[i] = 0;
            }
        }
        for (int i = 0; i < isDouble.length; i++) {
            double more = isDouble[i] ? doubleSums[i].takeNext() : 0;
            while (more != 0) {
                out.write((byte) i);
                Type.DOUBLE.encode(more, out);
                more = doubleSums[i].takeNext();
            }
        }
    }

    /** Encodes the rounded sum as a record of the input type. */
    void round(ByteSink out) {
        for (int i = 0; i < isDouble.length; i++) {
            if (isDouble[i]) {
                Type.DOUBLE.encode(doubleSums[i].value(), out);
            } else {
                Type.LONG.encodeLong(longSums[i], out);
            }
        }
    }
}
