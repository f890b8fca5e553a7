package dev.jangada.worker.task.report;

import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.storage.StorageRetries;
import dev.jangada.worker.attempt.AttemptControl;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Counts the storage retries of an attempt. {@code jobs explain} reads them from a notice in the attempt's log while it
 * runs, and from counters after it succeeds. Thread-safe.
 */
public final class RetryCounts implements StorageRetries.Listener {
    private final AttemptLog log;
    private final AttemptControl control;
    private long throttled;
    private long failed;
    private long millis;

    public RetryCounts(AttemptLog log, AttemptControl control) {
        this.log = log;
        this.control = control;
    }

    @Override
    public void progressed() {
        control.progressed();
    }

    @Override
    public synchronized void retrying(StorageRetries.Cause cause, Duration pause) {
        switch (cause) {
            case THROTTLED -> throttled++;
            case FAILED -> failed++;
        }
        millis += pause.toMillis();
        byte[] notice = ("jangada: requests to its storage were repeated, " + throttled + " after throttling and "
                        + failed + " after a broken connection or a server error\n")
                .getBytes(StandardCharsets.UTF_8);
        log.write(notice, 0, notice.length);
    }

    /** Adds the retry counters to an outcome, if there were any retries. */
    public synchronized AttemptOutcome addTo(AttemptOutcome outcome) {
        return throttled + failed == 0
                ? outcome
                : outcome.toBuilder()
                        .putCounters("jangada.storage.throttled", throttled)
                        .putCounters("jangada.storage.failed", failed)
                        .putCounters("jangada.storage.waited.millis", millis)
                        .build();
    }
}
