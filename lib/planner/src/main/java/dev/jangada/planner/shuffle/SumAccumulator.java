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
 * Adds up encoded records of numbers, component by component, and makes no objects for them. Used by one thread.
 *
 * <p>A sum is encoded as 8 bytes for each component, and then 9 for all that a {@code double} among them lacks of the exact sum: the
 * number of the component and another {@code double}.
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

    /** Begins anew. */
    public void clear() {
        Arrays.fill(longSums, 0);
        for (int i = 0; i < isDouble.length; i++) {
            if (isDouble[i]) {
                doubleSums[i].clear();
            }
        }
    }

    /**
     * Adds a record or a sum.
     *
     * @throws JobDefinitionException when a sum of whole numbers leaves the range of a {@code long}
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
            throw new JobDefinitionException(
                    "its sum leaves the range of a long: add smaller numbers, or numbers of another type", e);
        }
    }

    /** Encodes the exact sum, and begins anew. */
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

    /** Encodes the sum as a record of the type of those that were added. */
    void round(ByteSink out) {
        for (int i = 0; i < isDouble.length; i++) {
            if (isDouble[i]) {
                Type.DOUBLE.encode(doubleSums[i].value(), out);
            } else {
                Type.LONG.encodeLong(longSums[i], out);
            }
        }
    }

    /** The first component, divided by the second one. */
    double mean() {
        return doubleSums[0].takeExact().dividedBy(longSums[1]);
    }
}
