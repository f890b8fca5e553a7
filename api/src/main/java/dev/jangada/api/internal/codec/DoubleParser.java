package dev.jangada.api.internal.codec;

import java.math.BigInteger;

/**
 * Parses decimal numbers with up to 19 digits and a small exponent. It is several times faster than
 * {@link Double#parseDouble} and rounds in the same way. See D. Lemire, "Number parsing at a gigabyte per second"
 * (2021).
 */
public final class DoubleParser {
    /** The result of {@link #parse} for a text that this class does not handle. */
    static final double UNSUPPORTED = Double.NaN;

    /** A {@code double} holds each whole number below this one, which is 2^53. */
    public static final double EXACT_LIMIT = 0x1p53;

    /** The number of digits that always fit in an unsigned {@code long}. */
    private static final int MAX_DIGITS = 19;
    /** The exponent of the largest power of ten that a {@code double} represents exactly. */
    private static final int MAX_EXPONENT = 22;
    /** Below this exponent, 128 bits are not enough to resolve all ties. */
    private static final int MIN_EXPONENT = -27;

    private static final int FRACTION_BITS = 52;
    private static final long HIDDEN_BIT = 1L << FRACTION_BITS;
    /** The number of low bits of a product that are discarded. One of the remaining bits is used for rounding. */
    private static final int SPARE_BITS = Long.SIZE - FRACTION_BITS - 3;

    private static final int BIAS = 1023;

    private static final double[] TENS = new double[MAX_EXPONENT + 1];
    /** For each exponent, the most significant 128 bits of that power of 5, as two words. */
    private static final long[] FIVES = new long[2 * (MAX_EXPONENT - MIN_EXPONENT + 1)];

    static {
        double ten = 1;
        for (int i = 0; i < TENS.length; i++) {
            TENS[i] = ten;
            ten *= 10;
        }
        for (int exponent = MIN_EXPONENT; exponent <= MAX_EXPONENT; exponent++) {
            BigInteger power = BigInteger.valueOf(5).pow(Math.abs(exponent));
            int bits = power.bitLength();
            BigInteger first = exponent >= 0
                    ? power.shiftLeft(2 * Long.SIZE - bits)
                    : BigInteger.ONE
                            .shiftLeft(bits + 2 * Long.SIZE - 1)
                            .divide(power)
                            .add(BigInteger.ONE);
            int at = 2 * (exponent - MIN_EXPONENT);
            FIVES[at] = first.shiftRight(Long.SIZE).longValue();
            FIVES[at + 1] = first.longValue();
        }
    }

    private DoubleParser() {}

    /** Parses a number, or returns {@link #UNSUPPORTED} if the text is malformed or needs the JDK's parser. */
    public static double parse(byte[] bytes, int offset, int length) {
        int end = offset + length;
        int at = offset;
        boolean isNegative = at < end && bytes[at] == '-';
        if (isNegative || (at < end && bytes[at] == '+')) {
            at++;
        }
        long digits = 0;
        int count = 0;
        int point = -1;
        int first = at;
        for (; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit >= 0 && digit <= 9) {
                digits = 10 * digits + digit;
                count += count == 0 && digit == 0 ? 0 : 1; // Skips leading zeros. The sum may overflow to 0.
            } else if (bytes[at] == '.' && point < 0) {
                point = at;
            } else {
                break;
            }
        }
        if (count > MAX_DIGITS || at - first - (point < 0 ? 0 : 1) == 0) {
            return UNSUPPORTED;
        }
        int exponent = point < 0 ? 0 : point + 1 - at;
        if (at < end) {
            int power = exponent(bytes, at, end);
            if (power == Integer.MAX_VALUE) {
                return UNSUPPORTED;
            }
            exponent += power;
        }
        double number = digits == 0 ? 0 : number(digits, exponent);
        return isNegative ? -number : number;
    }

    /**
     * Parses an {@code e} and an exponent of at most three digits. Returns {@code Integer.MAX_VALUE} for any other
     * text.
     */
    private static int exponent(byte[] bytes, int start, int end) {
        int at = start + 1;
        boolean isNegative = at < end && bytes[at] == '-';
        if (isNegative || (at < end && bytes[at] == '+')) {
            at++;
        }
        if ((bytes[start] | 0x20) != 'e' || at == end || end - at > 3) {
            return Integer.MAX_VALUE;
        }
        int exponent = 0;
        for (; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit < 0 || digit > 9) {
                return Integer.MAX_VALUE;
            }
            exponent = 10 * exponent + digit;
        }
        return isNegative ? -exponent : exponent;
    }

    private static double number(long digits, int exponent) {
        if (exponent < MIN_EXPONENT || exponent > MAX_EXPONENT) {
            return UNSUPPORTED;
        } else if (digits > 0 && digits <= 2 * HIDDEN_BIT && exponent >= -MAX_EXPONENT) {
            return exponent < 0 ? digits / TENS[-exponent] : digits * TENS[exponent];
        }
        int zeros = Long.numberOfLeadingZeros(digits);
        long shifted = digits << zeros;
        int power = 2 * (exponent - MIN_EXPONENT);
        long high = multiplyHigh(shifted, FIVES[power]);
        long low = shifted * FIVES[power];
        long spare = (1L << SPARE_BITS) - 1;
        if ((high & spare) == spare) {
            long more = multiplyHigh(shifted, FIVES[power + 1]);
            low += more;
            high += Long.compareUnsigned(more, low) > 0 ? 1 : 0;
        }
        int upper = (int) (high >>> (Long.SIZE - 1));
        int shift = upper + SPARE_BITS;
        long fraction = high >>> shift;
        boolean isTie = (low == 0 || low == 1) && exponent >= -4 && (fraction & 3) == 1 && fraction << shift == high;
        fraction = isTie ? fraction >>> 1 : (fraction + (fraction & 1)) >>> 1;
        // Convert the decimal exponent to a binary one; 217,706 is log2(10) times 2^16.
        long binary = ((217_706L * exponent) >> 16) + Long.SIZE - 1 + upper - zeros + BIAS;
        return Double.longBitsToDouble((binary << FRACTION_BITS) + fraction - HIDDEN_BIT);
    }

    /** Returns the upper 64 bits of the product of two unsigned numbers. */
    private static long multiplyHigh(long a, long b) {
        return Math.multiplyHigh(a, b) + ((a >> (Long.SIZE - 1)) & b) + ((b >> (Long.SIZE - 1)) & a);
    }
}
