package dev.jangada.worker;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.local.LogDirectory;
import dev.jangada.worker.task.report.AttemptLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Polls the logs of running attempts and reports their tails, so that the leader still has them if the worker dies.
 * Reads a log only when its length has changed. Thread-safe.
 */
final class LogTailWatcher implements AttemptListener {

    /** The number of characters reported from the end of each log. */
    static final int REPORTED_LENGTH = 2_000;

    private final AttemptListener listener;
    private final LogDirectory logs;
    private final Consumer<String> onFailure;
    /** The length of the log of each running attempt when it was last read. */
    private final Map<AttemptRef, Long> running = new ConcurrentHashMap<>();

    /** {@code onFailure} receives the step of each attempt that fails, and must not block. */
    LogTailWatcher(AttemptListener listener, LogDirectory logs, Consumer<String> onFailure) {
        this.listener = listener;
        this.logs = logs;
        this.onFailure = onFailure;
    }

    @Override
    public void accept(ExecutorEvent event) {
        if (event.hasStarted()) {
            running.put(event.getStarted(), 0L);
        } else if (event.hasFinished()) {
            Outcome outcome = event.getFinished();
            running.remove(outcome.getAttempt());
            if (outcome.hasFailed()) {
                onFailure.accept(outcome.getAttempt().getJob());
            }
        }
        listener.accept(event);
    }

    /** Reports the logs that have changed. Makes at least one file access per running attempt. */
    void poll() {
        for (AttemptRef attempt : List.copyOf(running.keySet())) {
            Path log = logs.whileRunning(attempt.getJob()).attempt(attempt);
            long length = log.toFile().length();
            Long before = running.get(attempt);
            if (before != null && length != before && running.replace(attempt, before, length)) {
                listener.logged(attempt, Outcomes.tail(AttemptLog.tail(log), REPORTED_LENGTH));
            }
        }
    }
}
