package dev.jangada.api.internal.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.function.Predicate;

/**
 * Formats numbers as {@code toString} does since Java 19, so that all workers write the same bytes. Older versions
 * choose other digits only for large numbers, subnormal numbers and powers of two, and only in scientific notation.
 */
public final class ShortestDigits {
    private static final boolean IS_OLD_JAVA = Runtime.version().feature() < 19;

    private ShortestDigits() {}

    /** Formats a {@code double}. */
    public static String of(double value) {
        String text = Double.toString(value);
        return mayDiffer(value, text, 0x1p53, Double.MIN_NORMAL)
                ? shortest(value, 17, digits -> Double.parseDouble(digits) == value)
                : text;
    }

    /** Formats a {@code float}. */
    public static String of(float value) {
        String text = Float.toString(value);
        return mayDiffer(value, text, 0x1p24, Float.MIN_NORMAL)
                ? shortest(value, 9, digits -> Float.parseFloat(digits) == value)
                : text;
    }

    private static boolean mayDiffer(double value, String text, double large, double normal) {
        double size = Math.abs(value);
        return IS_OLD_JAVA
                && (size >= large || size < normal || Double.doubleToRawLongBits(value) << 12 == 0)
                && text.contains("E");
    }

    /** Below a power of two the numbers are denser, so the farther decimal may be the one that reads back. */
    private static String shortest(double value, int maxDigits, Predicate<String> readsBack) {
        BigDecimal exact = new BigDecimal(value);
        BigDecimal best = exact;
        for (int count = maxDigits; count >= 2; count--) {
            BigDecimal nearest = exact.round(new MathContext(count, RoundingMode.HALF_EVEN));
            BigDecimal shorter =
                    readsBack.test(nearest.toString()) ? nearest : exact.round(new MathContext(count, RoundingMode.UP));
            if (!readsBack.test(shorter.toString())) {
                break;
            }
            best = shorter.abs().stripTrailingZeros();
        }
        String digits = best.unscaledValue().toString();
        return (value < 0 ? "-" : "") + digits.charAt(0) + "." + (digits.length() == 1 ? "0" : digits.substring(1))
                + "E" + (best.precision() - best.scale() - 1);
    }
}
