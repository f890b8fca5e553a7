package dev.jangada.planner.join;

import dev.jangada.api.function.Operator;

/** A built-in operator that is faster if it may hold back a few records. Unless that is enabled, it holds back none. */
public interface BatchingOperator extends Operator<Object, Object> {
    /** Lets the operator hold back records. The caller must {@link #drain} it after the last one. */
    void enableBatches(InputTracker tracker);

    /** Processes the records that are held back. Throws the tracker's failure, if it has one. */
    void drain() throws Exception;
}
