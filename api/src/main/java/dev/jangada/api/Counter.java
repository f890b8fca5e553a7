package dev.jangada.api;

/**
 * A named counter that functions can add to, comparable to a counter in Hadoop or an accumulator in Spark. Create
 * one with {@link JobBuilder#counter}. The job reports the totals when it ends. Each task is counted once, however
 * many attempts it needs.
 *
 * <p>Only the end condition of a loop can read a counter with {@link #get}; see {@link Iteration#until}.
 */
public interface Counter extends Broadcast<Long> {
    /**
     * Adds to the counter. Call this method in the task's thread; a call from another thread fails the job.
     *
     * @param n the amount to add, which may be negative
     * @throws IllegalStateException if called in {@code define}, in the end condition of a loop, or in another thread
     */
    void add(long n);
}
