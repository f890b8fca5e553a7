package dev.jangada.api.internal.codec;

import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.text.ByteSink;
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

    private EscapedBytes() {}

    /** Returns the index of the first 0x00, or {@code end}. */
    private static int zero(byte[] bytes, int from, int end) {
        return ByteScan.find(bytes, from, end, ESCAPE);
    }

    /** Returns whether the only 0x00 bytes in an escaped range are those of the terminator. */
    public static boolean hasNoEscapes(byte[] bytes, int from, int to) {
        return zero(bytes, from, to) == to - END_BYTES;
    }

    /** Escapes the bytes of a sink from index {@code start}, and appends the terminator. */
    public static void escape(ByteSink out, int start) {
        int end = out.length();
        if (zero(out.bytes(), start, end) == end) {
            out.writeLong(0); // One store is cheaper than two.
            out.truncate(end + END_BYTES);
        } else {
            escapeZeros(out, start, end);
        }
    }

    private static void escapeZeros(ByteSink out, int start, int end) {
        int zeros = ByteScan.count(out.bytes(), start, end, ESCAPE);
        for (int i = 0; i < zeros; i++) {
            out.write(END); // Makes room for one escape.
        }
        out.write(ESCAPE);
        out.write(END);
        byte[] bytes = out.bytes();
        for (int at = end - 1; zeros > 0; at--) {
            if (bytes[at] == ESCAPE) {
                bytes[at + zeros--] = ESCAPED_ZERO;
            }
            bytes[at + zeros] = bytes[at];
        }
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

    /** Returns the index of the terminator of an encoding that has no escapes, and -1 for any other. */
    static int endWithoutEscapes(byte[] bytes, int at, int end) {
        int zero = zero(bytes, at, end);
        return zero + 1 < end && bytes[zero + 1] == END ? zero : -1;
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
