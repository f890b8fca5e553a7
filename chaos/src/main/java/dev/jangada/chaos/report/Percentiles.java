package dev.jangada.chaos.report;

import java.time.Duration;
import java.util.List;

/**
 * A summary of durations, in milliseconds.
 *
 * @param count the number of durations
 * @param p50 the median
 * @param p95 the 95th percentile
 * @param max the maximum
 */
public record Percentiles(int count, long p50, long p95, long max) {
    /** Computes the percentiles by the nearest-rank method. All values are 0 for an empty list. */
    public static Percentiles of(List<Duration> times) {
        List<Long> sorted = times.stream().map(Duration::toMillis).sorted().toList();
        return sorted.isEmpty()
                ? new Percentiles(0, 0, 0, 0)
                : new Percentiles(sorted.size(), rank(sorted, 0.50), rank(sorted, 0.95), sorted.get(sorted.size() - 1));
    }

    private static long rank(List<Long> sorted, double share) {
        return sorted.get((int) Math.ceil(share * sorted.size()) - 1);
    }
}
