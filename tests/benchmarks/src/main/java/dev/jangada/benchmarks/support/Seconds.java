package dev.jangada.benchmarks.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The times of repeated runs. Owned by one thread. */
public final class Seconds {
    private final List<Double> values = new ArrayList<>();

    public void add(double seconds) {
        values.add(seconds);
    }

    public double median() {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    /** Returns two cells of a Markdown table: the median and the worst time, each less {@code usual}. */
    public String cells(double usual) {
        double worst = values.stream().max(Double::compare).orElseThrow();
        return String.format(Locale.ROOT, "%.2f s | %.2f s", median() - usual, worst - usual);
    }
}
