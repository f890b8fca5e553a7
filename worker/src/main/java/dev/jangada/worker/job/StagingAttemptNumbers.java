package dev.jangada.worker.job;

import dev.jangada.protocol.v1.WinningPart;

/**
 * Computes attempt numbers that are unique across a job's steps, because all steps write to the same staging directory.
 */
public final class StagingAttemptNumbers {
    /** More attempts than any task has, and small enough that 10,000 steps fit in an int. */
    private static final int ATTEMPTS_PER_STEP = 100_000;

    private StagingAttemptNumbers() {}

    /** Returns the number of an attempt in a step. The first step is step 0. */
    static int of(int step, int attempt) {
        return Math.addExact(Math.multiplyExact(step, ATTEMPTS_PER_STEP), attempt);
    }

    /** Returns the number of the attempt that wrote a committed part. */
    public static int of(WinningPart winner) {
        String step = winner.getStep();
        int number = step.isEmpty() ? 0 : Integer.parseInt(step.substring(step.lastIndexOf('-') + 1));
        return of(number, winner.getAttemptNumber());
    }
}
