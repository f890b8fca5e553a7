package dev.jangada.worker.job;

import dev.jangada.protocol.v1.WinningPart;

/** Numbers the attempts of a job's steps for the storage, where all write to the same staging directory. */
public final class StagingAttemptNumbers {
    /** More than any task has attempts; with 10,000 steps a number still fits. */
    private static final int ATTEMPTS_PER_STEP = 100_000;

    private StagingAttemptNumbers() {}

    /** The number of an attempt in a step; the first one, of a job that has no others, is 0 here. */
    static int of(int step, int attempt) {
        return Math.addExact(Math.multiplyExact(step, ATTEMPTS_PER_STEP), attempt);
    }

    /** The number of the attempt that wrote a part. */
    public static int of(WinningPart winner) {
        String step = winner.getStep();
        int number = step.isEmpty() ? 0 : Integer.parseInt(step.substring(step.lastIndexOf('-') + 1));
        return of(number, winner.getAttemptNumber());
    }
}
