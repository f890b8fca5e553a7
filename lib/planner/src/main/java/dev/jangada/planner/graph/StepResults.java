package dev.jangada.planner.graph;

import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.planner.transform.Pair;
import java.util.List;

/** Reads complete results of earlier steps, for broadcast variables and broadcast joins. */
@FunctionalInterface
public interface StepResults {
    /** The instance for a job without earlier steps. */
    StepResults NONE = (step, types) -> {
        throw new IllegalStateException("step " + step + " has no result here");
    };

    /**
     * Returns all records or {@link Pair pairs} of a step, in part order.
     *
     * @param step the id of the step
     * @param types the encoding of the result
     */
    List<Object> read(String step, ElementTypes types);

    /** Returns the write-once store that all tasks share until the job ends. */
    default WriteOnceStore writeOnceStore() {
        throw new IllegalStateException("the write-once store is not available here");
    }

    /**
     * Returns the size of a step's result in bytes. The method may stop counting once the size exceeds the given limit.
     */
    default long bytes(String step, long limit) {
        return Long.MAX_VALUE;
    }

    /** Loads the {@link Pair pairs} of a step into a hash table. */
    default BuildTable buildTable(String step, ElementTypes types) {
        throw new IllegalStateException("step " + step + " has no result to broadcast here");
    }

    /** The build side of a broadcast join, held in memory. */
    interface BuildTable {
        /** Returns the values of a key in the order in which they were read. */
        List<Object> lookup(Object key);
    }
}
