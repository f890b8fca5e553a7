package dev.jangada.console.monitor;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.protocol.v1.MetricHistoryResponse;
import dev.jangada.protocol.v1.MetricRow;
import dev.jangada.protocol.v1.MetricSample;
import dev.jangada.protocol.v1.SamplesResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The recent values of the cluster's metrics, at three resolutions. Every master keeps a copy in memory. Thread-safe.
 *
 * <p>Each resolution has a limit in samples and in bytes. On a large cluster the byte limit is reached first. The
 * oldest samples then lose the rows of single workers, and keep those of the cluster and the masters.
 */
public final class MetricHistory {
    /** The interval between the finest samples. */
    static final int PERIOD_MILLIS = 2_000;

    /** The limit for the encoded samples of each resolution. */
    static final int MAX_BYTES_PER_RESOLUTION = 4 << 20;

    private static final int MAX_POINTS = 360;

    /** A value is the latest for this many periods, because the next sample may be late or incomplete. */
    private static final int CURRENT_PERIODS = 3;

    private static final int MAX_WORKERS_SHOWN = 8;
    private static final int PAGE_BYTES = 1 << 20;
    private static final String WORKER = "worker/";

    /** Every 2 seconds for an hour, every minute for a day, and every 15 minutes for a week. */
    private final List<Resolution> resolutions =
            List.of(new Resolution(PERIOD_MILLIS, 1_800), new Resolution(60_000, 1_440), new Resolution(900_000, 672));

    /** An encoded sample. */
    private record Stored(ByteString bytes, boolean hasWorkers) {
        static Stored of(MetricSample sample) {
            return new Stored(
                    sample.toByteString(), sample.getRowsList().stream().anyMatch(MetricHistory::isOfWorker));
        }

        MetricSample decode() {
            try {
                return MetricSample.parseFrom(bytes);
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("a sample that this master encoded is malformed", e);
            }
        }
    }

    private static final class Resolution {
        private final int periodMillis;
        private final int maxSamples;
        private final NavigableMap<Long, Stored> samples = new TreeMap<>();
        private long bytes;

        Resolution(int periodMillis, int maxSamples) {
            this.periodMillis = periodMillis;
            this.maxSamples = maxSamples;
        }

        void add(MetricSample sample) {
            if (samples.putIfAbsent(sample.getAtMillis(), Stored.of(sample)) == null) {
                bytes += sample.getSerializedSize();
            }
            for (Iterator<Map.Entry<Long, Stored>> oldest = samples.entrySet().iterator();
                    bytes > MAX_BYTES_PER_RESOLUTION && oldest.hasNext(); ) {
                Map.Entry<Long, Stored> next = oldest.next();
                if (next.getValue().hasWorkers()) {
                    MetricSample whole = next.getValue().decode();
                    MetricSample reduced = whole.toBuilder()
                            .clearRows()
                            .addAllRows(whole.getRowsList().stream()
                                    .filter(row -> !isOfWorker(row))
                                    .toList())
                            .build();
                    bytes += reduced.getSerializedSize()
                            - next.setValue(Stored.of(reduced)).bytes().size();
                }
            }
            while (samples.size() > maxSamples || bytes > MAX_BYTES_PER_RESOLUTION) {
                bytes -= samples.pollFirstEntry().getValue().bytes().size();
            }
        }

        List<Stored> between(long afterMillis, long untilMillis) {
            return afterMillis >= untilMillis
                    ? List.of()
                    : List.copyOf(samples.subMap(afterMillis, false, untilMillis, true)
                            .values());
        }
    }

    private static boolean isOfWorker(MetricRow row) {
        return row.getSubject().startsWith(WORKER);
    }

    /** Adds a sample that this master took as the leader. If it completes a longer period, adds a summary of that. */
    synchronized void record(MetricSample sample) {
        resolutions.get(0).add(sample);
        for (int i = 1; i < resolutions.size(); i++) {
            Resolution coarse = resolutions.get(i);
            long end = sample.getAtMillis() / coarse.periodMillis * coarse.periodMillis;
            if (!coarse.samples.containsKey(end)) {
                List<Stored> parts = resolutions.get(i - 1).between(end - coarse.periodMillis, end);
                if (!parts.isEmpty()) {
                    coarse.add(summary(parts, end, coarse.periodMillis));
                }
            }
        }
    }

    private static MetricSample summary(List<Stored> parts, long endMillis, int periodMillis) {
        Map<String, SubjectSeries> subjects = new TreeMap<>();
        for (Stored stored : parts) {
            MetricSample part = stored.decode();
            for (MetricRow row : part.getRowsList()) {
                subjects.computeIfAbsent(row.getSubject(), name -> new SubjectSeries(name, 1))
                        .add(0, row, part.getPeriodMillis());
            }
        }
        MetricSample.Builder sample =
                MetricSample.newBuilder().setAtMillis(endMillis).setPeriodMillis(periodMillis);
        subjects.values().forEach(series -> sample.addRows(series.toRow()));
        return sample.build();
    }

    /** Adds the samples of another master, except for those that this master has. */
    synchronized void merge(List<MetricSample> samples) {
        for (MetricSample sample : samples) {
            resolutions.stream()
                    .filter(resolution -> resolution.periodMillis == sample.getPeriodMillis())
                    .forEach(resolution -> resolution.add(sample));
        }
    }

    /** Returns the oldest samples after a time, for another master. A page never divides the samples of one time. */
    public synchronized SamplesResponse after(long millis) {
        TreeSet<Long> times = new TreeSet<>();
        resolutions.forEach(resolution ->
                times.addAll(resolution.samples.tailMap(millis, false).keySet()));
        SamplesResponse.Builder page = SamplesResponse.newBuilder();
        long bytes = 0;
        while (!times.isEmpty() && bytes < PAGE_BYTES) {
            Long time = times.pollFirst();
            for (Resolution resolution : resolutions) {
                Stored sample = resolution.samples.get(time);
                if (sample != null) {
                    page.addSamples(sample.decode());
                    bytes += sample.bytes().size();
                }
            }
        }
        return page.setMore(!times.isEmpty()).build();
    }

    /** Returns the size of the encoded samples. */
    synchronized long bytes() {
        return resolutions.stream().mapToLong(resolution -> resolution.bytes).sum();
    }

    /**
     * Returns the series of a time range, at the finest resolution that covers it.
     *
     * @param subject empty for the cluster, a subject such as {@code worker/w1}, or {@code worker} or {@code master}
     *     for each
     */
    public MetricHistoryResponse.Builder series(String subject, long fromMillis, long toMillis) {
        List<Stored> samples;
        List<Stored> latest;
        long interval;
        long start;
        synchronized (this) {
            Resolution chosen = finestFrom(fromMillis);
            interval = chosen.periodMillis
                    * (1 + (toMillis - fromMillis) / ((long) chosen.periodMillis * (MAX_POINTS - 2)));
            start = fromMillis / interval * interval;
            samples = between(chosen, start, toMillis + interval - 1);
            Resolution finest = finestFrom(toMillis);
            latest = finest.between(
                    toMillis - (long) CURRENT_PERIODS * finest.periodMillis, toMillis + finest.periodMillis - 1);
        }
        int points = (int) ((toMillis - start + interval - 1) / interval);
        Predicate<String> isShown = shownSubjects(subject, samples);
        Map<String, SubjectSeries> subjects = new TreeMap<>();
        Set<String> omitted = new HashSet<>();
        for (Stored stored : samples) {
            MetricSample sample = stored.decode();
            long point = (sample.getAtMillis() - start - 1) / interval;
            for (MetricRow row : sample.getRowsList()) {
                if (point < points && isShown.test(row.getSubject())) {
                    subjects.computeIfAbsent(row.getSubject(), name -> new SubjectSeries(name, points))
                            .add((int) point, row, sample.getPeriodMillis());
                } else if (point < points && row.getSubject().startsWith(subject + "/")) {
                    omitted.add(row.getSubject());
                }
            }
        }
        latest.stream()
                .flatMap(stored -> stored.decode().getRowsList().stream())
                .forEach(row ->
                        Optional.ofNullable(subjects.get(row.getSubject())).ifPresent(series -> series.setLatest(row)));
        MetricHistoryResponse.Builder response =
                MetricHistoryResponse.newBuilder().setIntervalMillis(interval).setMoreSubjects(omitted.size());
        for (int point = 1; point <= points; point++) {
            response.addTimes(start + point * interval);
        }
        subjects.values().forEach(series -> response.addAllSeries(series.toSeries()));
        return response;
    }

    /** Returns the samples of a resolution, followed by the finer ones that it does not summarize yet. */
    private List<Stored> between(Resolution chosen, long afterMillis, long untilMillis) {
        List<Stored> samples = new ArrayList<>();
        long coveredMillis = afterMillis;
        for (Resolution resolution :
                resolutions.subList(0, resolutions.indexOf(chosen) + 1).reversed()) {
            samples.addAll(resolution.between(coveredMillis, untilMillis));
            if (!resolution.samples.isEmpty()) {
                coveredMillis = Math.max(coveredMillis, resolution.samples.lastKey());
            }
        }
        return samples;
    }

    private Resolution finestFrom(long fromMillis) {
        for (int i = 0; i + 1 < resolutions.size(); i++) {
            NavigableMap<Long, Stored> own = resolutions.get(i).samples;
            NavigableMap<Long, Stored> coarser = resolutions.get(i + 1).samples;
            if (coarser.isEmpty() || (!own.isEmpty() && own.firstKey() <= Math.max(fromMillis, coarser.firstKey()))) {
                return resolutions.get(i);
            }
        }
        return resolutions.get(resolutions.size() - 1);
    }

    /** Of many workers, shows those that were busiest. */
    private static Predicate<String> shownSubjects(String subject, List<Stored> samples) {
        if (!subject.equals("worker")) {
            return name -> name.equals(subject) || name.startsWith(subject + "/");
        }
        int busySlots = Metric.ALL.indexOf(Metric.BUSY_SLOTS);
        Map<String, Float> busy = new TreeMap<>();
        samples.forEach(sample -> sample.decode().getRowsList().stream()
                .filter(row -> isOfWorker(row) && row.getValuesCount() > busySlots)
                .forEach(row -> busy.merge(row.getSubject(), Math.max(0, row.getValues(busySlots)), Float::sum)));
        return busy.entrySet().stream()
                .sorted(Comparator.comparingDouble(worker -> -worker.getValue()))
                .limit(MAX_WORKERS_SHOWN)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet())::contains;
    }
}
