package dev.jangada.planner.staged;

import java.util.List;

/**
 * An operator that runs as a sequence of map-only steps, and plans each one after it has seen the size of the one before.
 * These steps are its <i>stages</i>. They are numbered from 0, and exchange blocks of bytes. The last one emits records.
 *
 * <p>Each attempt creates its own instance, so all that must be remembered belongs in the state. A {@link
 * dev.jangada.api.format.FormatException} from any method fails the job with its message, and is not retried. Any text after an empty line goes to the log.
 */
public interface StagedOperator {
    /** Returns a text that differs between operators that compute different results. */
    String id();

    /** Returns the names of the job's inputs that the operator may read. */
    List<String> inputNames();

    /** Reports mistakes before the job's first step, if that is not one of the stages. No result can be read yet. */
    void check(StagePlanning planning) throws Exception;

    /**
     * Plans the next stage, in the planning attempt of its step.
     *
     * @param state the {@link Stage#state} of the previous stage; empty for the first
     * @return the argument for {@link #stage}, which the masters store and send to each task
     */
    byte[] plan(byte[] state, StagePlanning planning) throws Exception;

    /** Decodes a result of {@link #plan}. It does no I/O. */
    Stage stage(byte[] plan);

    /** Returns the number under which stages read the operator's data set with this index. It is its own inverse. */
    static int resultOfInput(int index) {
        return -1 - index;
    }
}
