package dev.jangada.scripts.streaming;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;

/**
 * Encodes decimal numbers of any size so that their bytes sort by value, and equal numbers such as 1 and 1.0 have equal
 * bytes. No encoding is a prefix of another. Thread-safe.
 *
 * <p>The first byte is the sign. A number other than zero is written as 0.DIGITS times a power of ten: two bytes for
 * the exponent, the digits without trailing zeros, and a zero byte. These bytes are inverted for a negative number.
 */
final class NumberKeys {
    private static final byte NEGATIVE = 0x10;
    private static final byte ZERO = 0x11;
    private static final byte POSITIVE = 0x12;
    private static final int MAX_EXPONENT = 10_000;
    private static final int EXPONENT_BIAS = 1 << 15;

    private NumberKeys() {}

    /**
     * Appends the encoding of a number with an optional minus sign and fraction. No digits mean zero.
     *
     * @throws IllegalArgumentException if there are other characters, or the number has over 10,000 places
     */
    static void encode(byte[] text, int from, int to, ByteSink out) {
        int start = out.length();
        boolean isNegative = from < to && text[from] == '-';
        out.write(isNegative ? NEGATIVE : POSITIVE);
        out.writeAscii("ee"); // The place of the exponent.
        int digitsStart = out.length();
        int digitsEnd = digitsStart;
        long exponent = 0;
        boolean isInFraction = false;
        for (int at = isNegative ? from + 1 : from; at < to; at++) {
            byte b = text[at];
            if (b == '.' && !isInFraction) {
                isInFraction = true;
            } else if (b < '0' || b > '9') {
                throw new IllegalArgumentException(PrintableText.quoted(text, from, to) + " is not a number");
            } else if (b == '0' && out.length() == digitsStart) {
                exponent -= isInFraction ? 1 : 0;
            } else {
                out.write(b);
                exponent += isInFraction ? 0 : 1;
                digitsEnd = b == '0' ? digitsEnd : out.length();
            }
        }
        if (digitsEnd == digitsStart) {
            out.truncate(start);
            out.write(ZERO);
        } else if (exponent < -MAX_EXPONENT || exponent > MAX_EXPONENT) {
            throw new IllegalArgumentException(
                    "the number " + PrintableText.quoted(text, from, to) + " is too large or too small for a key");
        } else {
            out.truncate(digitsEnd);
            out.write((byte) 0);
            out.bytes()[start + 1] = (byte) ((exponent + EXPONENT_BIAS) >> Byte.SIZE);
            out.bytes()[start + 2] = (byte) (exponent + EXPONENT_BIAS);
            invert(out, isNegative ? start + 1 : out.length());
        }
    }

    /**
     * Inverts the bytes from an index on, which reverses the order of encodings that are not prefixes of each other.
     */
    static void invert(ByteSink out, int from) {
        for (int at = from; at < out.length(); at++) {
            out.bytes()[at] = (byte) ~out.bytes()[at];
        }
    }
}
