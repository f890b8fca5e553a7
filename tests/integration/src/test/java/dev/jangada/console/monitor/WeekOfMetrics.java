package dev.jangada.console.monitor;

import dev.jangada.protocol.ProtoJson;
import dev.jangada.protocol.v1.MetricSample;
import java.time.Duration;
import java.util.Map;

/** The history of a cluster that has run for a week, which no test can wait for. */
public final class WeekOfMetrics {
    private static final long END = 1_800_000_420_000L;
    private static final long START = END - Duration.ofDays(7).toMillis();
    private static final long BURST = END - Duration.ofDays(3).toMillis();

    private WeekOfMetrics() {}

    /** Returns the response of {@code /v1/history}. One of 64 slots is busy, all for one sample, and 5 at the end. */
    public static String json() {
        MetricHistory history = new MetricHistory();
        for (long at = START; at <= END; at += Duration.ofSeconds(20).toMillis()) {
            double busy = at == BURST ? 64 : at == END ? 5 : 1;
            history.record(MetricSample.newBuilder()
                    .setAtMillis(at)
                    .setPeriodMillis(MetricHistory.PERIOD_MILLIS)
                    .addRows(Metric.row("", Map.of(Metric.BUSY_SLOTS, busy, Metric.SLOTS, 64.0)))
                    .build());
        }
        return ProtoJson.print(history.series("", START, END).build(), false);
    }
}
