package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Encodes numbers as 8 bytes whose unsigned order is the numeric order. */
public final class OrderedNumbers {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private OrderedNumbers() {}

    /** Appends a {@code long} with its sign bit flipped. */
    public static void writeLong(long value, ByteSink out) {
        out.writeLong(value ^ Long.MIN_VALUE);
    }

    /** Reads a number that {@link #writeLong} has written. */
    public static long readLong(byte[] bytes, int offset) {
        return (long) LONG.get(bytes, offset) ^ Long.MIN_VALUE;
    }

    /**
     * Appends a {@code double}. A positive number has its sign bit flipped, and a negative number has all bits
     * flipped.
     */
    public static void writeDouble(double value, ByteSink out) {
        writeLong(asLong(value), out);
    }

    /** Returns the {@code long} that has the encoding of a {@code double}, and thus its place in the order. */
    public static long asLong(double value) {
        long bits = Double.doubleToLongBits(value);
        return bits ^ ((bits >> 63) >>> 1);
    }

    /** Reads a number that {@link #writeDouble} has written. */
    public static double readDouble(byte[] bytes, int offset) {
        long encoded = (long) LONG.get(bytes, offset);
        return Double.longBitsToDouble(encoded ^ (~(encoded >> 63) | Long.MIN_VALUE));
    }
}
