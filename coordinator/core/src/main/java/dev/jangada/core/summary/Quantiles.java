package dev.jangada.core.summary;

import java.util.Arrays;

/**
 * The distribution of one measure over the finished tasks of a stage. Each quantile is the value of a real task. For an
 * even number of tasks, the median is the lower middle value.
 */
public record Quantiles(long min, long p25, long median, long p75, long p95, long max, long sum) {
    /** The distribution of a measure that is 0 for all tasks. */
    public static final Quantiles ZERO = new Quantiles(0, 0, 0, 0, 0, 0, 0);

    /** Returns the quantiles of at least one value, by the nearest-rank method. Sorts the array. */
    public static Quantiles of(long[] values) {
        Arrays.sort(values);
        long sum = 0;
        for (long value : values) {
            sum += value;
        }
        return new Quantiles(
                values[0],
                rank(values, 25),
                rank(values, 50),
                rank(values, 75),
                rank(values, 95),
                rank(values, 100),
                sum);
    }

    /** Returns whether the largest value is at least three times the median, and above it by at least a minimum. */
    public boolean hasOutlier(long minimum) {
        return max - median >= minimum && max / 3 >= median;
    }

    private static long rank(long[] sorted, int percent) {
        return sorted[(int) (((long) sorted.length * percent + 99) / 100) - 1];
    }
}
