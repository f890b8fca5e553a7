package dev.jangada.api.internal.codec;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;

/**
 * Adds {@code double} values without rounding, so the result does not depend on their order or grouping. Used by one
 * thread.
 *
 * <p>The sum is stored as an integer multiple of 2<sup>-1074</sup>, the smallest positive {@code double}, in 32-bit
 * digits with deferred carries. This is the small superaccumulator of R. M. Neal, "Fast exact summation using small and
 * large superaccumulators" (2015).
 * Unlike Shewchuk's expansions, it takes the same time for all numbers and cannot overflow on the way.
 *
 * <p>Infinities and NaN propagate as in ordinary addition, and -0.0 counts as 0.0. Intermediate sums may exceed the
 * range of a {@code double}.
 */
public final class ExactAccumulator {
    private static final int DIGIT_BITS = 32;
    private static final long DIGIT = (1L << DIGIT_BITS) - 1;
    /** Enough for the 2,098 bits of one number, plus more than 60 bits for carries. */
    private static final int DIGITS = 68;
    /** The number of additions after which carries are propagated, well before a digit could overflow. */
    private static final int MAX_UNCARRIED = 1 << 20;

    private static final int FRACTION_BITS = 52;
    private static final long HIDDEN_BIT = 1L << FRACTION_BITS;
    private static final int NOT_FINITE = 0x7ff;
    private static final int MIN_EXPONENT = -1074;

    /** With smaller exponents, the remainder of a division neither overflows nor underflows. */
    private static final int SAFE_EXPONENT = 800;

    /** Far above the relative error of two roundings. */
    private static final double MARGIN = 1e-9;

    private final long[] digits = new long[DIGITS];
    /** Only digits from {@link #low}, inclusive, to {@link #high}, exclusive, can be nonzero. */
    private int low = DIGITS;

    private int high;
    private int uncarried;
    /** The sum of all infinities and NaNs, or 0 if there were none. */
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

    /** Adds several numbers. */
    public void addAll(double[] numbers) {
        for (double number : numbers) {
            add(number);
        }
    }

    /** Rounds a sum that {@link #takeTerms} has returned. */
    public static double round(double[] terms) {
        if (terms.length == 0) {
            return 0;
        } else if (Math.abs(terms[0]) < Double.MAX_VALUE) {
            return terms[0];
        }
        ExactAccumulator sum = new ExactAccumulator(); // The first term may have been clamped.
        sum.addAll(terms);
        return sum.value();
    }

    /** Divides a sum that {@link #takeTerms} has returned, rounding to 34 digits and then to a {@code double}. */
    public static double divide(double[] terms, long divisor) {
        if (terms.length == 0 || !Double.isFinite(terms[0])) {
            return round(terms) / divisor;
        }
        if (terms.length <= 2
                && Math.abs(Math.getExponent(terms[0])) < SAFE_EXPONENT
                && divisor > 0
                && divisor < HIDDEN_BIT) {
            double quotient = terms[0] / divisor;
            double rest =
                    (Math.fma(-quotient, (double) divisor, terms[0]) + (terms.length == 2 ? terms[1] : 0)) / divisor;
            if (quotient + rest * (1 - MARGIN) == quotient + rest * (1 + MARGIN)) { // The result is not close to a tie.
                return quotient + rest;
            }
        }
        BigDecimal sum = BigDecimal.ZERO;
        for (double term : terms) {
            sum = sum.add(new BigDecimal(term));
        }
        return sum.divide(BigDecimal.valueOf(divisor), MathContext.DECIMAL128).doubleValue();
    }

    /** Returns the sum, rounded to the nearest {@code double}, with ties to even. */
    public double value() {
        return notFinite == 0 ? rounded() : notFinite;
    }

    /** Returns the exact sum as the terms that {@link #takeNext} produces, and resets the sum to 0. */
    public double[] takeTerms() {
        double[] terms = new double[2];
        int count = 0;
        for (double term = takeNext(); term != 0; term = takeNext()) {
            if (count == terms.length) {
                terms = Arrays.copyOf(terms, 2 * count);
            }
            terms[count++] = term;
        }
        return Arrays.copyOf(terms, count);
    }

    /**
     * Subtracts the rounded sum and returns it. A finite sum is clamped to the range of a {@code double}. Calling this
     * method until it returns 0 yields a unique sequence of terms that add up to the exact sum.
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

    /** Resets the sum to 0. */
    public void clear() {
        Arrays.fill(digits, Math.min(low, high), high, 0);
        low = DIGITS;
        high = 0;
        uncarried = 0;
        notFinite = 0;
    }

    /**
     * Propagates carries. Afterwards each digit is from 0 to 2<sup>32</sup> - 1, except the highest, which is signed.
     */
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
        // Drop leading digits that only extend the sign.
        while (high > low + 1 && (digits[high - 1] == 0 || digits[high - 1] == -1)) {
            high--;
            digits[high - 1] += digits[high] << DIGIT_BITS;
            digits[high] = 0;
        }
        uncarried = 0;
    }

    /**
     * Rounds the sum from its highest 62 bits and a sticky bit, which is enough for the 53 bits of a {@code double}. A
     * subnormal result needs no second rounding, because the sum is a multiple of the smallest {@code double}.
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
