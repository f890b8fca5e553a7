package dev.jangada.core;

/**
 * Maps Raft terms, worker epochs and job numbers to cluster generations.
 *
 * <p>Recovery from the loss of a majority starts a new generation, whose terms are higher than any term of the old one.
 * A worker that has seen the new generation therefore rejects masters of the old one. Worker epochs also start above
 * those of earlier generations, so an epoch that was lost in the recovery is never reused.
 *
 * <p>A generation is numbered by the time of its recovery, because the same backup can be restored more than once.
 *
 * <p>If epochs only counted up from the recovered state:
 *
 * <ol>
 *   <li>The lost masters had given w1 epoch 5, but the survivor knows only epoch 4.
 *   <li>The survivor gives out epoch 5 again, with the same attempt ids.
 *   <li>A reduce reads a map output from before the recovery as that of a new attempt.
 * </ol>
 */
public final class Generations {
    /** The number of terms in a generation. At one election per second they last 30 years. */
    public static final long TERMS = 1_000_000_000;

    /** The job numbers of two generations start this far apart for each second between their recoveries. */
    private static final long JOBS = 1_000_000;

    /** The start of 2027, in seconds since 1970. Counting from there keeps the numbers short. */
    private static final long FIRST_SECOND = 1_798_761_600;

    private Generations() {}

    /** Returns the generation that follows {@code last} if the recovery takes place at {@code epochSecond}. */
    public static long after(long last, long epochSecond) {
        return Math.max(last + 1, epochSecond - FIRST_SECOND);
    }

    /** Returns the number that a generation adds to its job numbers. */
    public static long jobsBefore(long generation) {
        return generation * JOBS;
    }

    /** Returns the zero-based generation of a term or epoch. */
    public static long of(long term) {
        return term / TERMS;
    }

    /** Returns the term, or worker epoch, that precedes the first one of a generation. */
    public static long termBefore(long generation) {
        return generation * TERMS;
    }
}
