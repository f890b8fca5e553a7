package dev.jangada.core.summary;

/**
 * How the time of a job that has ended divides among its causes. The first six components add up to that time. It
 * affects no decision.
 *
 * @param waitingMillis no task ran
 * @param repeatedMillis attempts and steps whose work was not used, and the wait before they ran again
 * @param hotKeyMillis what the task of a hot key took beyond the others
 * @param slowWorkerMillis what slow workers took beyond the others
 * @param usefulMillis the rest of the time in which tasks ran
 * @param workMillis the task time in {@code usefulMillis}, which is longer by the number of tasks that ran at once
 * @param queuedMillis what a slot for every task would have saved
 */
public record TimeUse(
        long waitingMillis,
        long repeatedMillis,
        long hotKeyMillis,
        long slowWorkerMillis,
        long publishingMillis,
        long usefulMillis,
        long workMillis,
        long queuedMillis) {

    /** Returns the mean number of tasks that did useful work at once, which is at least 1. */
    public double parallelism() {
        return Math.max(1, (double) workMillis / Math.max(1, usefulMillis));
    }
}
