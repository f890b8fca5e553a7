package dev.jangada.console.monitor;

import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import java.util.HashMap;
import java.util.Map;

/**
 * Sums the time for which the slots of each worker are busy. A count at the time of a sample would miss the tasks that
 * run between two samples. Times are those of a monotonic clock. Not thread-safe.
 */
final class BusySlots {
    private final Map<String, Long> slotMillis = new HashMap<>();
    private Map<String, Integer> busy = Map.of();
    private long changedMillis;
    private long takenMillis;

    BusySlots(long nowMillis) {
        changedMillis = nowMillis;
        takenMillis = nowMillis;
    }

    /** Returns the number of busy slots of each worker that has any. */
    static Map<String, Integer> count(ClusterState state) {
        Map<String, Integer> busy = new HashMap<>();
        for (Worker worker : state.workers()) {
            if (!worker.live().isEmpty()) {
                busy.put(
                        worker.id().value(),
                        Math.min(worker.live().size(), worker.profile().slots()));
            }
        }
        return busy;
    }

    /** Records the busy slots of each worker from now on. */
    void set(Map<String, Integer> busyByWorker, long nowMillis) {
        busy.forEach((worker, slots) -> slotMillis.merge(worker, slots * (nowMillis - changedMillis), Long::sum));
        busy = busyByWorker;
        changedMillis = nowMillis;
    }

    /** Returns the mean number of busy slots of each worker since the last call. Idle workers are left out. */
    Map<String, Double> takeMeans(long nowMillis) {
        set(busy, nowMillis);
        double periodMillis = Math.max(1, nowMillis - takenMillis);
        Map<String, Double> means = new HashMap<>();
        slotMillis.forEach((worker, millis) -> means.put(worker, millis / periodMillis));
        slotMillis.clear();
        takenMillis = nowMillis;
        return means;
    }
}
