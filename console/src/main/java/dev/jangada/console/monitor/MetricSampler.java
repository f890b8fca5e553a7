package dev.jangada.console.monitor;

import com.codahale.metrics.Snapshot;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.MetricSample;
import dev.jangada.protocol.v1.WorkerInfo;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToDoubleFunction;

/**
 * Turns the latest metrics of the workers and masters into samples. It remembers counters to compute rates. Not
 * thread-safe.
 */
final class MetricSampler {
    /** Further workers count only toward the row of the cluster. */
    private static final int MAX_WORKER_ROWS = 1_000;

    private static final double NANOS_PER_MILLI = 1e6;

    private Map<String, WorkerMetrics> previous = Map.of();

    /**
     * Returns one sample.
     *
     * @param busySlots the mean number of busy slots of each worker since the last sample
     * @param runnableTasks the tasks that are running or waiting for a slot
     * @param rates the rates at which attempts have ended
     * @param commits the recent times from proposing a log entry to applying it
     */
    MetricSample sample(
            long atMillis,
            List<WorkerInfo> workers,
            Map<String, Double> busySlots,
            long runnableTasks,
            Map<Metric, Double> rates,
            List<MasterInfo> masters,
            Snapshot commits) {
        MetricSample.Builder sample =
                MetricSample.newBuilder().setAtMillis(atMillis).setPeriodMillis(MetricHistory.PERIOD_MILLIS);
        Map<Metric, Double> cluster = new EnumMap<>(Map.of(Metric.SLOTS, 0.0, Metric.BUSY_SLOTS, 0.0));
        cluster.putAll(rates);
        cluster.put(
                Metric.OUTPUTS_AT_RISK,
                workers.stream()
                        .filter(WorkerInfo::hasLoss)
                        .mapToDouble(WorkerInfo::getOutputs)
                        .sum());
        Map<String, WorkerMetrics> latest = new HashMap<>();
        Set<String> hosts = new HashSet<>();
        long running = 0;
        for (WorkerInfo worker : workers) {
            if (!worker.getState().equals("ACTIVE") && !worker.getState().equals("DRAINING")) {
                continue;
            }
            Map<Metric, Double> values = measure(worker);
            values.put(Metric.BUSY_SLOTS, busySlots.getOrDefault(worker.getId(), 0.0));
            running += Math.min(worker.getDetails().getSlots(), worker.getLiveAttempts());
            latest.put(worker.getId(), worker.getMetrics());
            boolean isNewHost =
                    worker.hasMetrics() && hosts.add(worker.getDetails().getHostId());
            values.forEach((metric, value) -> {
                if ((isNewHost || !metric.isOfHost()) && countsForCluster(worker, metric)) {
                    cluster.merge(metric, value, Double::sum);
                }
            });
            if (sample.getRowsCount() < MAX_WORKER_ROWS) {
                sample.addRows(Metric.row("worker/" + worker.getId(), values));
            }
        }
        previous = latest;
        cluster.computeIfPresent(Metric.CPU_LOAD, (metric, sum) -> sum / hosts.size());
        cluster.put(Metric.QUEUED_TASKS, (double) Math.max(0, runnableTasks - running));
        if (commits.size() > 0) {
            cluster.put(Metric.COMMIT_MEDIAN_MILLIS, commits.getMedian() / NANOS_PER_MILLI);
            cluster.put(Metric.COMMIT_P99_MILLIS, commits.get99thPercentile() / NANOS_PER_MILLI);
        }
        addMasters(masters, cluster, sample);
        return sample.addRows(Metric.row("", cluster)).build();
    }

    /** As in the cluster's status, the slots of a draining worker do not count, because they get no tasks. */
    private static boolean countsForCluster(WorkerInfo worker, Metric metric) {
        return worker.getState().equals("ACTIVE") || (metric != Metric.SLOTS && metric != Metric.BUSY_SLOTS);
    }

    private static void addMasters(List<MasterInfo> masters, Map<Metric, Double> cluster, MetricSample.Builder sample) {
        long committed =
                masters.stream().mapToLong(MasterInfo::getCommitIndex).max().orElse(0);
        for (MasterInfo master : masters) {
            if (master.getAlive()) {
                Map<Metric, Double> values = new EnumMap<>(Metric.class);
                values.put(Metric.FOLLOWER_LAG, (double) Math.max(0, committed - master.getAppliedIndex()));
                values.put(Metric.HEAP_BYTES, (double) master.getResources().getHeapUsedBytes());
                for (Metric metric : List.of(Metric.COMMIT_MEDIAN_MILLIS, Metric.COMMIT_P99_MILLIS)) {
                    if (master.getRole().equals("LEADER") && cluster.containsKey(metric)) {
                        values.put(metric, cluster.get(metric));
                    }
                }
                sample.addRows(Metric.row("master/" + master.getId(), values));
            }
        }
    }

    private Map<Metric, Double> measure(WorkerInfo worker) {
        Map<Metric, Double> values = new EnumMap<>(Metric.class);
        values.put(Metric.SLOTS, (double) worker.getDetails().getSlots());
        if (!worker.hasMetrics()) {
            return values;
        }
        WorkerMetrics now = worker.getMetrics();
        values.put(Metric.HEAP_BYTES, (double) now.getTotalHeapUsedBytes());
        if (now.hasCpuLoad()) {
            values.put(Metric.CPU_LOAD, now.getCpuLoad());
        }
        if (now.getResources().getDiskBytes() > 0) {
            values.put(Metric.DISK_FREE_BYTES, (double) now.getResources().getDiskFreeBytes());
        }
        WorkerMetrics before = previous.getOrDefault(worker.getId(), now);
        double seconds = (now.getClockMillis() - before.getClockMillis()) / 1000.0;
        BiConsumer<Metric, ToDoubleFunction<WorkerMetrics>> rate = (metric, counter) -> {
            double change = counter.applyAsDouble(now) - counter.applyAsDouble(before);
            if (seconds > 0 && before.getClockMillis() > 0 && change >= 0) { // A counter restarts with its process.
                values.put(metric, change / seconds);
            }
        };
        rate.accept(Metric.INPUT_RECORDS_PER_SECOND, WorkerMetrics::getInputRecords);
        rate.accept(Metric.INPUT_BYTES_PER_SECOND, WorkerMetrics::getInputBytes);
        rate.accept(Metric.SHUFFLE_BYTES_PER_SECOND, WorkerMetrics::getShuffleReadBytes);
        rate.accept(Metric.DISK_BYTES_PER_SECOND, WorkerMetrics::getSpilledBytes);
        rate.accept(Metric.DISK_WAIT, metrics -> metrics.getDiskWriteMillis() / 1000.0);
        if (now.hasNetworkReceivedBytes()) {
            rate.accept(Metric.RECEIVED_BYTES_PER_SECOND, WorkerMetrics::getNetworkReceivedBytes);
            rate.accept(Metric.SENT_BYTES_PER_SECOND, WorkerMetrics::getNetworkSentBytes);
        }
        return values;
    }
}
