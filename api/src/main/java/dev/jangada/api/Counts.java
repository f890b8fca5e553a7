package dev.jangada.api;

/**
 * The amounts that one iteration of a loop has added to the counters. Use it only in the condition that receives it.
 */
@FunctionalInterface
public interface Counts {
    /**
     * Returns the amount of one counter.
     *
     * @param counter a counter of the job
     * @return the sum over all tasks of the iteration
     */
    long get(Counter counter);
}
