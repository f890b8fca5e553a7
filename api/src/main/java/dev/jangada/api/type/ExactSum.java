package dev.jangada.api.type;

import dev.jangada.api.internal.codec.ExactAccumulator;
import java.util.Arrays;

/**
 * An immutable sum of {@code double} values that is never rounded, so it does not depend on the order of the
 * additions. Use it as a record component if you merge values with your own function:
 *
 * <pre>{@code
 * record Spent(ExactSum euros, long visits) {
 *     Spent plus(Spent other) {
 *         return new Spent(euros.plus(other.euros), visits + other.visits);
 *     }
 * }
 * }</pre>
 *
 * <p>If all components are sums, {@link dev.jangada.api.KeyedDataSet#sum() KeyedDataSet.sum()} is shorter and
 * faster. In text, an exact sum is one column with its rounded {@link #value()}.
 *
 * <p>Infinities and NaN propagate as in ordinary addition, and -0.0 counts as 0.0. Intermediate sums may exceed
 * the range of a {@code double}.
 */
public final class ExactSum implements Comparable<ExactSum> {
    /** The sum of no numbers. */
    public static final ExactSum ZERO = new ExactSum(new double[0]);

    /**
     * The rounded sum, then the rounded remainder, and so on until the remainder is 0. Each sum has exactly one such
     * representation, and representations compare like their sums.
     */
    private final double[] terms;

    ExactSum(double[] terms) {
        this.terms = terms;
    }

    /**
     * Creates a sum of one number.
     *
     * @param number the number
     * @return the sum
     */
    public static ExactSum of(double number) {
        return number == 0 ? ZERO : new ExactSum(new double[] {number});
    }

    /**
     * Adds a number.
     *
     * @param number the number to add
     * @return the exact sum of this sum and the number
     */
    public ExactSum plus(double number) {
        return plus(of(number));
    }

    /**
     * Adds another sum.
     *
     * @param other the sum to add
     * @return the exact sum of both sums
     */
    public ExactSum plus(ExactSum other) {
        ExactAccumulator sum = new ExactAccumulator();
        sum.addAll(terms);
        sum.addAll(other.terms);
        return new ExactSum(sum.takeTerms());
    }

    /**
     * Rounds this sum.
     *
     * @return the nearest {@code double}
     */
    public double value() {
        return ExactAccumulator.round(terms);
    }

    /**
     * Divides this sum, typically to compute a mean.
     *
     * @param count the divisor
     * @return the quotient, rounded first to 34 decimal digits and then to a {@code double}
     * @throws ArithmeticException if {@code count} is 0 and this sum is finite and not 0
     */
    public double dividedBy(long count) {
        return ExactAccumulator.divide(terms, count);
    }

    double[] terms() {
        return terms;
    }

    /** Compares the exact values of two sums. */
    @Override
    public int compareTo(ExactSum other) {
        for (int i = 0; i < Math.max(terms.length, other.terms.length); i++) {
            int order = Double.compare(term(i), other.term(i));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    private double term(int index) {
        return index < terms.length ? terms[index] : 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ExactSum sum && Arrays.equals(terms, sum.terms);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(terms);
    }

    /** Formats the rounded {@link #value()} as {@link Double#toString(double)} does. */
    @Override
    public String toString() {
        return Double.toString(value());
    }
}
