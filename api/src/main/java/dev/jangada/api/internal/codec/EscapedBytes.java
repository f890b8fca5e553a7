package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Makes encodings end by themselves, so that others can follow them: 0x00 becomes 0x00 0x01, and 0x00 0x00 is the end. They
 * compare as before, and none is the beginning of another. For a {@link Type} of one's own that has text and more.
 */
public final class EscapedBytes {
    private static final byte ESCAPE = 0;
    private static final byte ESCAPED_ZERO = 1;
    private static final byte END = 0;
    /** How long the mark at the end is. */
    public static final int END_BYTES = 2;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH = 0x0101010101010101L;
    private static final long HIGH = 0x8080808080808080L;

    private EscapedBytes() {}

    /** The place of the first 0x00, or the end: looks at eight bytes at once (Warren, Hacker's Delight, 6-1). */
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

    /** Whether escaped bytes are as they were, but for the mark at their end. */
    public static boolean hasNoEscapes(byte[] bytes, int from, int to) {
        return zero(bytes, from, to) == to - END_BYTES;
    }

    /** Escapes what was written to a sink from a length on, and ends it. */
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

    /** Where the escaped bytes that begin at {@code at} end, behind their mark; -1 if there is none before {@code end}. */
    public static int end(byte[] bytes, int at, int end) {
        for (int zero = zero(bytes, at, end); zero + 1 < end; zero = zero(bytes, zero + END_BYTES, end)) {
            if (bytes[zero + 1] == END) {
                return zero + END_BYTES;
            }
        }
        return -1;
    }

    /** The bytes as they were before; {@code to} is the end that {@link #end} finds. */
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
