package dev.jangada.core.progress;

/**
 * An amount of committed map and reduce tasks.
 *
 * @param runMillis the sum of their run times
 */
public record FinishedWork(long tasks, long runMillis) {
    public static final FinishedWork NONE = new FinishedWork(0, 0);

    public FinishedWork plus(FinishedWork other) {
        return new FinishedWork(tasks + other.tasks, runMillis + other.runMillis);
    }

    public FinishedWork minus(FinishedWork other) {
        return new FinishedWork(tasks - other.tasks, runMillis - other.runMillis);
    }
}
