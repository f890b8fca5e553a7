package dev.jangada.api.internal.codec;

import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.PrimitiveTypes;
import dev.jangada.api.type.Type;
import java.util.Arrays;

/**
 * Adds up {@code double}s without rounding, so that their order and grouping do not matter; the sum is rounded once, when it is asked
 * for. Mutable, and used by one thread; {@link ExactSum} is what it gives to others.
 *
 * <p>The sum is held as a whole number of 2<sup>-1074</sup>, the least {@code double}, in digits of 32 bits that are carried late:
 * the small superaccumulator of R. M. Neal, "Fast exact summation using small and large superaccumulators" (2015).
 *
 * <p>Infinities and NaN give what they give in any order: both infinities together are NaN. -0.0 counts as 0.0. Sums on the way may
 * leave the range of a {@code double}.
 */
public final class ExactAccumulator {
    private static final int DIGIT_BITS = 32;
    private static final long DIGIT = (1L << DIGIT_BITS) - 1;
    /** For 2,098 bits of one number, and more than 60 for how many there are. */
    private static final int DIGITS = 68;
    /** So many numbers leave room in a digit. */
    private static final int MAX_UNCARRIED = 1 << 20;

    private static final int FRACTION_BITS = 52;
    private static final long HIDDEN_BIT = 1L << FRACTION_BITS;
    private static final int NOT_FINITE = 0x7ff;
    private static final int MIN_EXPONENT = -1074;

    private final long[] digits = new long[DIGITS];
    /** All digits from {@link #high} on are zero, and all below {@link #low}. */
    private int low = DIGITS;

    private int high;
    private int uncarried;
    /** The sum of what is not finite, or 0. */
    private double notFinite;

    /** Adds a number. */
    public void add(double number) {
        long bits = Double.doubleToRawLongBits(number);
        int exponent = (int) (bits >>> FRACTION_BITS) & NOT_FINITE;
        long fraction = bits & (HIDDEN_BIT - 1);
        if (exponent == NOT_FINITE) {
            notFinite += number;
            return;
        } else if (exponent > 0) {
            fraction |= HIDDEN_BIT;
            exponent--;
        }
        int place = exponent / DIGIT_BITS;
        int shift = exponent % DIGIT_BITS;
        long first = (fraction & DIGIT) << shift;
        long second = (first >>> DIGIT_BITS) + ((fraction >>> DIGIT_BITS) << shift);
        long sign = bits >> (Long.SIZE - 1);
        digits[place] += ((first & DIGIT) ^ sign) - sign;
        digits[place + 1] += ((second & DIGIT) ^ sign) - sign;
        digits[place + 2] += ((second >>> DIGIT_BITS) ^ sign) - sign;
        low = Math.min(low, place);
        high = Math.max(high, place + 3);
        if (++uncarried == MAX_UNCARRIED) {
            carry();
        }
    }

    /** Adds a sum. */
    public void add(ExactSum sum) {
        sum.addTo(this);
    }

    /** Adds a number that {@link Type#DOUBLE} has encoded. */
    public void addEncoded(byte[] bytes, int offset) {
        add(PrimitiveTypes.readDouble(bytes, offset));
    }

    /** The sum, rounded to the nearest {@code double}, of two equally near ones to the even one. */
    public double value() {
        return notFinite == 0 ? rounded() : notFinite;
    }

    /** The sum without any rounding. This object begins anew with 0. */
    public ExactSum takeExact() {
        double[] parts = new double[2];
        int count = 0;
        for (double part = takeNext(); part != 0; part = takeNext()) {
            if (count == parts.length) {
                parts = Arrays.copyOf(parts, 2 * count);
            }
            parts[count++] = part;
        }
        return new ExactSum(Arrays.copyOf(parts, count));
    }

    /**
     * The sum, rounded to a finite number if it is one itself; what that lacks is left. So the numbers that this returns in turn until
     * it returns 0 are the exact sum, and always the same ones for it.
     */
    public double takeNext() {
        if (notFinite != 0) {
            double all = notFinite;
            clear();
            return all;
        }
        double next = Math.max(-Double.MAX_VALUE, Math.min(Double.MAX_VALUE, rounded()));
        if (next == 0) {
            clear();
        } else {
            add(-next);
        }
        return next;
    }

    /** Begins anew with 0. */
    public void clear() {
        Arrays.fill(digits, Math.min(low, high), high, 0);
        low = DIGITS;
        high = 0;
        uncarried = 0;
        notFinite = 0;
    }

    /** Leaves digits from 0 on that are less than 2<sup>32</sup>, but for the highest one, which has the sign. */
    private void carry() {
        long carried = 0;
        for (int i = low; i < high; i++) {
            long digit = digits[i] + carried;
            digits[i] = digit & DIGIT;
            carried = digit >> DIGIT_BITS;
        }
        if (carried != 0 && high < DIGITS) {
            digits[high++] = carried;
        }
        // A digit of only ones below a sign is the sign itself.
        while (high > low + 1 && (digits[high - 1] == 0 || digits[high - 1] == -1)) {
            high--;
            digits[high - 1] += digits[high] << DIGIT_BITS;
            digits[high] = 0;
        }
        uncarried = 0;
    }

    /**
     * Takes the highest 62 bits and marks with one more whether others follow: that is enough to round right, since a {@code double}
     * has 53. A number with fewer bits than that is exact, and so is one too small for 53 bits.
     */
    private double rounded() {
        if (high == 0) {
            return 0;
        }
        carry();
        int top = high - 1;
        long bits = digits[top];
        if (bits == 0) {
            return 0;
        }
        int room = Long.numberOfLeadingZeros(bits ^ (bits >> (Long.SIZE - 1))) - 2;
        long next = digit(top - 1) << DIGIT_BITS | digit(top - 2);
        boolean isExact = next << room == 0;
        for (int i = low; isExact && i < top - 2; i++) {
            isExact = digits[i] == 0;
        }
        long highest = bits << room | next >>> (Long.SIZE - room);
        return Math.scalb((double) (highest << 1 | (isExact ? 0 : 1)), top * DIGIT_BITS - room - 1 + MIN_EXPONENT);
    }

    private long digit(int place) {
        return place < 0 ? 0 : digits[place];
    }
}
