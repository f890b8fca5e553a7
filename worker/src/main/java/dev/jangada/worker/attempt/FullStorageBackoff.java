package dev.jangada.worker.attempt;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobOptions;
import dev.jangada.protocol.v1.TaskStage;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Delays the retry of a task that found the job's storage full, so that there is time to free some space. The attempt
 * keeps its slot, because the job's other tasks would fail in the same way. Thread-safe.
 */
public final class FullStorageBackoff {
    /**
     * The first pause is short, so that the failure is reported early. Together they exceed the minute after which a
     * failed job is held.
     */
    private static final List<Integer> PAUSE_SECONDS = List.of(5, 20, 60);

    private FullStorageBackoff() {}

    /** Returns the pause after a failed attempt. A job that is never held, such as an embedded run, fails at once. */
    private static int seconds(AttemptRef attempt, JobOptions options) {
        boolean writesResult = attempt.getStage() == TaskStage.MAP || attempt.getStage() == TaskStage.REDUCE;
        boolean isNeverHeld = options.hasHoldForMillis() && options.getHoldForMillis() == 0;
        int attempts = Math.max(1, options.getFailureBudget());
        int retries = attempt.getNumber() % attempts; // A resumed job gets all attempts again.
        return writesResult && !isNeverHeld && retries + 1 < attempts
                ? PAUSE_SECONDS.get(Math.min(retries, PAUSE_SECONDS.size() - 1))
                : 0;
    }

    /** Waits in the attempt's thread until the pause is over or the attempt is stopped. */
    public static void await(AttemptRef attempt, JobOptions options, AttemptControl control) {
        try {
            for (int left = seconds(attempt, options); left > 0 && !control.isStopped(); left--) {
                control.progressed();
                TimeUnit.SECONDS.sleep(1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
