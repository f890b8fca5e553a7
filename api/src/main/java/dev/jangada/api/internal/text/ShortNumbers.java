package dev.jangada.api.internal.text;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * Parses unsigned numbers of up to 16 characters as one or two words. A loop over the digits would end at a different
 * point for each number, and the mispredicted branch would cost more than the arithmetic. Callers parse all other text
 * themselves. Thread-safe.
 */
public final class ShortNumbers {
    private static final long EACH = 0x0101010101010101L;

    private static final long EIGHT_DIGITS = 100_000_000;

    private ShortNumbers() {}

    /** Returns the value of 1 to 16 digits, or -1 for any other text. */
    public static long whole(byte[] bytes, int offset, int length) {
        if (length <= Long.BYTES) {
            return wholeWord(bytes, offset, length);
        }
        long high = wholeWord(bytes, offset, length - Long.BYTES);
        long low = wholeWord(bytes, offset + length - Long.BYTES, Long.BYTES);
        return (high | low) < 0 ? -1 : high * EIGHT_DIGITS + low;
    }

    private static long wholeWord(byte[] bytes, int offset, int length) {
        if (length < 1 || length > Long.BYTES) {
            return -1;
        }
        long digits = digits(bytes, offset, length);
        return otherCharacters(digits) == 0 ? value(digits) : -1;
    }

    /**
     * Returns the value of up to 16 characters that are digits and at most one point, or null for any other text. The
     * point must be among the last eight characters.
     */
    public static @Nullable BigDecimal decimal(byte[] bytes, int offset, int length) {
        int head = Math.max(0, length - Long.BYTES);
        long high = head == 0 ? 0 : wholeWord(bytes, offset, head);
        if (length < 1 || high < 0) {
            return null;
        }
        long digits = digits(bytes, offset + head, length - head);
        long others = otherCharacters(digits);
        int scale = 0;
        if (others != 0) {
            scale = Long.numberOfTrailingZeros(others) / Byte.SIZE;
            if (length == 1 || Long.bitCount(others) > 1 || bytes[offset + length - 1 - scale] != '.') {
                return null;
            }
            long fraction = (1L << (Byte.SIZE * scale)) - 1;
            digits = ((digits >>> Byte.SIZE) & ~fraction) | (digits & fraction);
        }
        return BigDecimal.valueOf(high * (others == 0 ? EIGHT_DIGITS : EIGHT_DIGITS / 10) + value(digits), scale);
    }

    /** Returns one byte for each character, with the last one lowest. Only a digit gives a byte from 0 to 9. */
    private static long digits(byte[] bytes, int offset, int length) {
        long word = Long.reverseBytes(ByteScan.word(bytes, offset));
        return (word ^ ('0' * EACH)) >>> (Long.SIZE - Byte.SIZE * length);
    }

    /** Sets the high bit of each byte that is above 9. */
    private static long otherCharacters(long digits) {
        long lowBits = 0x7f * EACH;
        return (((digits & lowBits) + (0x7f - 9) * EACH) | digits) & ~lowBits;
    }

    private static long value(long digits) {
        long pairs = 10 * ((digits >>> 8) & 0x00ff00ff00ff00ffL) + (digits & 0x00ff00ff00ff00ffL);
        long fours = 100 * ((pairs >>> 16) & 0x0000ffff0000ffffL) + (pairs & 0x0000ffff0000ffffL);
        return 10_000 * (fours >>> 32) + (fours & 0xffffffffL);
    }
}
