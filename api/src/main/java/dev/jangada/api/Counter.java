package dev.jangada.api;

/**
 * Counts in user code. The job reports the sums at its end; what failed attempts counted is left out. Its value is known between
 * the rounds of a loop only, see {@link Iteration#until}. Used by the thread that runs the function.
 */
public interface Counter extends Broadcast<Long> {

    /**
     * Adds to it; {@code n} may be negative. A call from any other thread than the one that runs the function fails the job.
     *
     * @throws IllegalStateException in {@code define}, in a condition of {@link Iteration#until}, and in other threads
     */
    void add(long n);
}
