package dev.jangada.master.leader;

import dev.jangada.core.cause.Unavailability;
import dev.jangada.protocol.DiskProbe;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.time.Duration;
import java.util.Optional;

/** Recognizes a worker that answers but cannot work, from its metrics. */
public final class HangingWorkers {
    /** An executor reports every two seconds. This is longer than all but the worst garbage collections. */
    private static final Duration EXECUTOR_SILENCE = Duration.ofSeconds(20);

    private HangingWorkers() {}

    /** Returns why the worker cannot work, or empty if it can. */
    public static Optional<Unavailability> reason(WorkerMetrics metrics) {
        if (metrics.getDiskStallMillis() >= DiskProbe.STALLED.toMillis()) {
            return Optional.of(Unavailability.DISK_HANGS);
        }
        return metrics.getExecutorSilentMillis() >= EXECUTOR_SILENCE.toMillis()
                ? Optional.of(Unavailability.EXECUTOR_HANGS)
                : Optional.empty();
    }
}
