package dev.jangada.console.monitor;

import dev.jangada.protocol.v1.MetricRow;
import dev.jangada.protocol.v1.MetricSeries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Summarizes the samples of one subject: the mean of each metric at each point in time, its peak, and its latest value.
 * Not thread-safe.
 */
final class SubjectSeries {
    private static final int METRICS = Metric.ALL.size();

    private final String subject;
    private final double[][] integrals;
    private final long[][] measuredMillis;
    private final float[] peaks = new float[METRICS];
    private final float[] latest = new float[METRICS];

    SubjectSeries(String subject, int points) {
        this.subject = subject;
        integrals = new double[METRICS][points];
        measuredMillis = new long[METRICS][points];
        Arrays.fill(peaks, Metric.UNKNOWN);
        Arrays.fill(latest, Metric.UNKNOWN);
    }

    /** Adds the row of a sample that covers {@code periodMillis} to a point. */
    void add(int point, MetricRow row, int periodMillis) {
        for (int metric = 0; metric < METRICS; metric++) {
            if (isMeasured(row, metric)) {
                integrals[metric][point] += (double) row.getValues(metric) * periodMillis;
                measuredMillis[metric][point] += periodMillis;
                float peak = metric < row.getPeaksCount() ? row.getPeaks(metric) : row.getValues(metric);
                peaks[metric] = Math.max(peaks[metric], peak);
            }
        }
    }

    /** Makes the values that a row has the latest ones. */
    void setLatest(MetricRow row) {
        for (int metric = 0; metric < METRICS; metric++) {
            if (isMeasured(row, metric)) {
                latest[metric] = row.getValues(metric);
            }
        }
    }

    private static boolean isMeasured(MetricRow row, int metric) {
        return metric < row.getValuesCount() && row.getValues(metric) >= 0 && Float.isFinite(row.getValues(metric));
    }

    private double mean(int metric, int point) {
        long millis = measuredMillis[metric][point];
        return millis == 0 ? Metric.UNKNOWN : integrals[metric][point] / millis;
    }

    /** Returns the first point as the row of a sample. */
    MetricRow toRow() {
        MetricRow.Builder row = MetricRow.newBuilder().setSubject(subject);
        for (int metric = 0; metric < METRICS; metric++) {
            row.addValues((float) mean(metric, 0)).addPeaks(peaks[metric]);
        }
        return row.build();
    }

    /** Returns a series for each metric that was measured. */
    List<MetricSeries> toSeries() {
        List<MetricSeries> all = new ArrayList<>();
        for (int metric = 0; metric < METRICS; metric++) {
            if (peaks[metric] >= 0) {
                MetricSeries.Builder series = MetricSeries.newBuilder()
                        .setSubject(subject)
                        .setMetric(Metric.ALL.get(metric).name().toLowerCase(Locale.ROOT))
                        .setPeak(rounded(peaks[metric]))
                        .setLatest(rounded(latest[metric]));
                for (int point = 0; point < integrals[metric].length; point++) {
                    series.addValues(rounded(mean(metric, point)));
                }
                all.add(series.build());
            }
        }
        return all;
    }

    private static double rounded(double value) {
        return Math.rint(value * 1000) / 1000;
    }
}
