package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Makes a variable-length encoding self-delimiting, so that other data can follow it. Each 0x00 is escaped as 0x00
 * 0x01, and 0x00 0x00 terminates the encoding. The order is preserved, and no escaped encoding is a prefix of another.
 */
public final class EscapedBytes {
    private static final byte ESCAPE = 0;
    private static final byte ESCAPED_ZERO = 1;
    private static final byte END = 0;
    /** The length of the terminator. */
    public static final int END_BYTES = 2;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH = 0x0101010101010101L;
    private static final long HIGH = 0x8080808080808080L;

    private EscapedBytes() {}

    /**
     * Returns the index of the first 0x00, or {@code end}. Tests eight bytes at a time (Warren, Hacker's Delight, 6-1).
     */
    private static int zero(byte[] bytes, int from, int end) {
        int at = from;
        for (; at < end && at + Long.BYTES <= bytes.length; at += Long.BYTES) {
            long word = (long) LONG.get(bytes, at);
            long zeros = (word - EACH) & ~word & HIGH;
            if (zeros != 0) {
                return Math.min(end, at + Long.numberOfTrailingZeros(zeros) / Byte.SIZE);
            }
        }
        while (at < end && bytes[at] != ESCAPE) {
            at++;
        }
        return Math.min(at, end);
    }

    /** Returns whether the only 0x00 bytes in an escaped range are those of the terminator. */
    public static boolean hasNoEscapes(byte[] bytes, int from, int to) {
        return zero(bytes, from, to) == to - END_BYTES;
    }

    /** Escapes the bytes of a sink from index {@code start}, and appends the terminator. */
    public static void escape(ByteSink out, int start) {
        int zero = zero(out.bytes(), start, out.length());
        if (zero < out.length()) {
            byte[] rest = Arrays.copyOfRange(out.bytes(), zero, out.length());
            out.truncate(zero);
            for (byte b : rest) {
                out.write(b);
                if (b == ESCAPE) {
                    out.write(ESCAPED_ZERO);
                }
            }
        }
        out.write(ESCAPE);
        out.write(END);
    }

    /**
     * Returns the index after the terminator of the encoding that starts at {@code at}, or -1 if there is none before
     * {@code end}.
     */
    public static int end(byte[] bytes, int at, int end) {
        for (int zero = zero(bytes, at, end); zero + 1 < end; zero = zero(bytes, zero + END_BYTES, end)) {
            if (bytes[zero + 1] == END) {
                return zero + END_BYTES;
            }
        }
        return -1;
    }

    /** Returns the original bytes of an escaped range; {@code to} is the result of {@link #end}. */
    public static byte[] unescape(byte[] bytes, int from, int to) {
        if (hasNoEscapes(bytes, from, to)) {
            return Arrays.copyOfRange(bytes, from, to - END_BYTES);
        }
        byte[] plain = new byte[to - END_BYTES - from];
        int length = 0;
        for (int i = from; i < to - END_BYTES; i++) {
            plain[length++] = bytes[i];
            if (bytes[i] == ESCAPE) {
                i++;
            }
        }
        return Arrays.copyOf(plain, length);
    }
}
