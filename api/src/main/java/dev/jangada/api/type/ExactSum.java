package dev.jangada.api.type;

import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.internal.codec.ExactAccumulator;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;

/**
 * A sum of {@code double}s that was never rounded, so it is the same whatever was added first. It may be a component of a record, as
 * where values of a key are merged by a function; in text it is one column, {@link #value()}. Immutable.
 *
 * <pre>{@code
 * record Spent(ExactSum euros, long visits) {
 *     Spent plus(Spent other) {
 *         return new Spent(euros.plus(other.euros), visits + other.visits);
 *     }
 * }
 * }</pre>
 *
 * <p>Where there is nothing to merge but sums, {@link KeyedDataSet#sum()} is shorter and faster. {@link ExactAccumulator} says what becomes of
 * numbers that are not finite.
 */
public final class ExactSum implements Comparable<ExactSum> {
    /** No numbers. */
    public static final ExactSum ZERO = new ExactSum(new double[0]);

    /**
     * The sum, rounded; what that lacks, rounded; and so on, without the 0 at the end. Each sum has one such form, which compares as
     * sums do.
     */
    private final double[] parts;

    public ExactSum(double[] parts) {
        this.parts = parts;
    }

    /** One number. */
    public static ExactSum of(double number) {
        return number == 0 ? ZERO : new ExactSum(new double[] {number});
    }

    /** The sum of this and a number. */
    public ExactSum plus(double number) {
        return plus(of(number));
    }

    /** The sum of both. */
    public ExactSum plus(ExactSum other) {
        ExactAccumulator sum = new ExactAccumulator();
        addTo(sum);
        other.addTo(sum);
        return sum.takeExact();
    }

    public void addTo(ExactAccumulator sum) {
        for (double part : parts) {
            sum.add(part);
        }
    }

    /** Rounded to the nearest {@code double}. */
    public double value() {
        if (parts.length == 0) {
            return 0;
        } else if (Math.abs(parts[0]) < Double.MAX_VALUE) {
            return parts[0];
        }
        ExactAccumulator sum = new ExactAccumulator(); // which may be beyond the range
        addTo(sum);
        return sum.value();
    }

    /** The mean of so many numbers whose sum this is: rounded to 34 digits, and from these to a {@code double}. */
    public double dividedBy(long count) {
        if (parts.length == 0 || !Double.isFinite(parts[0])) {
            return value() / count;
        }
        BigDecimal sum = BigDecimal.ZERO;
        for (double part : parts) {
            sum = sum.add(new BigDecimal(part));
        }
        return sum.divide(BigDecimal.valueOf(count), MathContext.DECIMAL128).doubleValue();
    }

    double[] parts() {
        return parts;
    }

    @Override
    public int compareTo(ExactSum other) {
        for (int i = 0; i < Math.max(parts.length, other.parts.length); i++) {
            int order = Double.compare(part(i), other.part(i));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    private double part(int index) {
        return index < parts.length ? parts[index] : 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ExactSum sum && Arrays.equals(parts, sum.parts);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(parts);
    }

    /** As a {@code double} is shown. */
    @Override
    public String toString() {
        return Double.toString(value());
    }
}
