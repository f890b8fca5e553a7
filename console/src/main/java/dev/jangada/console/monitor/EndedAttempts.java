package dev.jangada.console.monitor;

import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.master.replication.AppliedBatch;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Counts how attempts end while this master is the leader. The counters of the workers would miss the attempts that die
 * with a worker or time out. Thread-safe, and never blocks the leader loop.
 */
public final class EndedAttempts implements Consumer<AppliedBatch> {
    private final AtomicInteger finished = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();

    @Override
    public void accept(AppliedBatch batch) {
        for (Decision decision : batch.decisions()) {
            for (Event event : decision.events()) {
                if (event instanceof Event.AttemptCommitted) {
                    finished.incrementAndGet();
                } else if (event instanceof Event.AttemptFailed) {
                    failed.incrementAndGet();
                } else if (event instanceof Event.AttemptLost || event instanceof Event.AttemptSuspected) {
                    lost.incrementAndGet();
                }
            }
        }
    }

    /** Returns the rates since the last call, which was one period of the history ago. */
    Map<Metric, Double> takeRates() {
        double seconds = MetricHistory.PERIOD_MILLIS / 1000.0;
        return new EnumMap<>(Map.of(
                Metric.FINISHED_TASKS_PER_SECOND, finished.getAndSet(0) / seconds,
                Metric.FAILED_ATTEMPTS_PER_SECOND, failed.getAndSet(0) / seconds,
                Metric.LOST_ATTEMPTS_PER_SECOND, lost.getAndSet(0) / seconds));
    }
}
