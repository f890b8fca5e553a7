package dev.jangada.worker.task.report;

import dev.jangada.engine.task.ProgressSink;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.worker.attempt.AttemptListener;

/**
 * Reports an attempt's progress only when it has grown by at least 2 percentage points. Used by the attempt's thread.
 */
public final class ProgressThrottle implements ProgressSink {

    private static final double STEP = 0.02;

    private final AttemptRef attempt;
    private final AttemptListener listener;
    private double reported;

    public ProgressThrottle(AttemptRef attempt, AttemptListener listener) {
        this.attempt = attempt;
        this.listener = listener;
    }

    @Override
    public void progress(double fraction) {
        if (fraction >= reported + STEP) {
            reported = fraction;
            listener.progress(attempt, Math.min(1, fraction));
        }
    }
}
