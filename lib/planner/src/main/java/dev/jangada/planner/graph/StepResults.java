package dev.jangada.planner.graph;

import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.planner.transform.Pair;
import java.util.List;

/** Reads what earlier steps of a job have left, for functions that ask for it. */
@FunctionalInterface
public interface StepResults {
    /** There are no earlier steps. */
    StepResults NONE = (step, types) -> {
        throw new IllegalStateException("step " + step + " has left nothing to read here");
    };

    /**
     * All records, or {@link Pair pairs}, in the order of the parts.
     *
     * @param step the id of the step
     * @param types how they are encoded
     */
    List<Object> read(String step, ElementTypes types);

    /** The notes that all tasks of the job see until it ends. */
    default WriteOnceStore writeOnceStore() {
        throw new IllegalStateException("the job has no notes here");
    }

    /** How many bytes a step has left, or more than {@code most} if there are. */
    default long bytes(String step, long most) {
        return Long.MAX_VALUE;
    }

    /** Takes {@link Pair pairs} into memory, to look for them by their keys. */
    default BuildTable buildTable(String step, ElementTypes types) {
        throw new IllegalStateException("step " + step + " has left nothing to hold here");
    }

    /** Pairs in memory. */
    interface BuildTable {
        /** The values of a key, in the order in which they were read. */
        List<Object> lookup(Object key);
    }
}
