package dev.jangada.engine.run;

import dev.jangada.api.text.ByteSink;

/**
 * Variable-length encoding of non-negative ints: 7 bits in each byte, lowest first. The high bit marks a following
 * byte.
 */
public final class Varint {

    /** Maximum length of an encoded number. */
    static final int MAX_BYTES = 5;

    private Varint() {}

    /** Returns the encoded length of a number. */
    public static int size(int number) {
        return number < 1 << 7 ? 1 : (38 - Integer.numberOfLeadingZeros(number)) / 7;
    }

    /** Appends a number. */
    public static void write(ByteSink out, int number) {
        int rest = number;
        while (rest >>> 7 != 0) {
            out.write((byte) (rest | 0x80));
            rest >>>= 7;
        }
        out.write((byte) rest);
    }

    /** Writes a number into an array and returns the offset after it. */
    public static int write(byte[] bytes, int offset, int number) {
        int at = offset;
        int rest = number;
        while (rest >>> 7 != 0) {
            bytes[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[at++] = (byte) rest;
        return at;
    }

    /** Reads a number. The result is negative if the encoding is malformed. Use {@link #size} to find its end. */
    public static int read(byte[] bytes, int offset) {
        byte first = bytes[offset];
        if (first >= 0) {
            return first;
        }
        int number = first & 0x7f;
        int at = offset + 1;
        for (int shift = 7; shift < 35; shift += 7) {
            byte b = bytes[at++];
            number |= (b & 0x7f) << shift;
            if (b >= 0) {
                return number;
            }
        }
        return -1;
    }
}
