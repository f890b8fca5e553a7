package dev.jangada.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.MetricHistoryResponse;
import dev.jangada.protocol.v1.MetricSample;
import dev.jangada.protocol.v1.MetricSeries;
import dev.jangada.testsupport.Slow;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricHistoryTest {

    private static final long START = 1_800_000_000_000L / 900_000 * 900_000;
    private static final long HOUR = 3_600_000;

    private final MetricHistory history = new MetricHistory();

    /** Records samples in which every metric has the same value. */
    private static void record(MetricHistory into, long from, long to, int workers, float value) {
        MetricSample.Builder sample = MetricSample.newBuilder().setPeriodMillis(MetricHistory.PERIOD_MILLIS);
        for (int row = 0; row <= workers; row++) {
            sample.addRowsBuilder()
                    .setSubject(row == 0 ? "" : "worker/w" + row)
                    .addAllValues(Collections.nCopies(Metric.ALL.size(), value));
        }
        for (long at = from + MetricHistory.PERIOD_MILLIS; at <= to; at += MetricHistory.PERIOD_MILLIS) {
            into.record(sample.setAtMillis(at).build());
        }
    }

    @Test
    @Slow
    void sizeStopsGrowingAfterAWeek() {
        record(history, START, START + 8 * 24 * HOUR, 0, 1);
        long bytes = history.bytes();
        record(history, START + 8 * 24 * HOUR, START + 9 * 24 * HOUR, 0, 3);
        assertThat(history.bytes()).isEqualTo(bytes).isLessThan(1 << 20);
        MetricHistoryResponse.Builder week = history.series("", START + 3 * 24 * HOUR, START + 9 * 24 * HOUR);
        assertThat(week.getTimesCount()).isBetween(100, 360);
        assertThat(week.getSeries(0).getValuesList()).startsWith(1.0).endsWith(3.0);
    }

    @Test
    @Slow
    void largeClusterLosesOldRowsOfWorkersButNotOfTheCluster() {
        record(history, START, START + HOUR / 2, 1_000, 2);
        assertThat(history.bytes()).isLessThanOrEqualTo(3L * MetricHistory.MAX_BYTES_PER_RESOLUTION);
        assertThat(history.series("", START, START + HOUR / 2).getSeries(0).getValuesList())
                .containsOnly(2.0);
        MetricHistoryResponse.Builder workers = history.series("worker", START, START + HOUR / 2);
        assertThat(workers.getSeries(0).getValuesList()).startsWith(-1.0).endsWith(2.0);
        assertThat(workers.getMoreSubjects()).isEqualTo(992);
    }

    @Test
    void longRangeHasThePeakAndTheLatestOfSingleSamples() {
        long end = START + 2 * HOUR + 10_000;
        record(history, START, START + 10_000, 0, 1);
        record(history, START + 10_000, START + 12_000, 0, 31);
        record(history, START + 12_000, end - 2_000, 0, 1);
        record(history, end - 2_000, end, 0, 6);

        MetricSeries series = history.series("", START, end).getSeries(0);

        assertThat(series.getValuesList()).startsWith(2.0, 1.0).endsWith(1.0, 2.0);
        assertThat(series.getPeak()).isEqualTo(31);
        assertThat(series.getLatest()).isEqualTo(6);
        assertThat(history.series("", START, end + 20_000).getSeries(0).getLatest())
                .isEqualTo(Metric.UNKNOWN);
    }

    @Test
    void followerCopiesEverythingInPagesAndContinuesAfterAGap() {
        record(history, START, START + HOUR / 6, 100, 1);
        MetricHistory follower = new MetricHistory();
        int pages = 0;
        for (long after = 0; after < START + HOUR / 6; pages++) {
            List<MetricSample> page = history.after(after).getSamplesList();
            follower.merge(page);
            follower.merge(page);
            after = page.get(page.size() - 1).getAtMillis();
        }
        assertThat(pages).isGreaterThan(1);
        assertThat(follower.bytes()).isEqualTo(history.bytes());
        long last = START + HOUR / 6;
        record(follower, last + 4_000, last + 6_000, 100, 5);
        assertThat(follower.series("", last - 2_000, last + 6_000).getSeries(0).getValuesList())
                .containsExactly(1.0, -1.0, -1.0, 5.0);
    }
}
