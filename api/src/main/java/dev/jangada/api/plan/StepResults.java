package dev.jangada.api.plan;

import dev.jangada.api.Notes;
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
    List<Object> read(String step, Written types);

    /** The notes that all tasks of the job see until it ends. */
    default Notes notes() {
        throw new IllegalStateException("the job has no notes here");
    }

    /** How many bytes a step has left, or more than {@code most} if there are. */
    default long bytes(String step, long most) {
        return Long.MAX_VALUE;
    }

    /** Takes {@link Pair pairs} into memory, to look for them by their keys. */
    default Held hold(String step, Written types) {
        throw new IllegalStateException("step " + step + " has left nothing to hold here");
    }

    /** Pairs in memory. */
    interface Held {
        /** The values of a key, in the order in which they were read. */
        List<Object> of(Object key);
    }
}
