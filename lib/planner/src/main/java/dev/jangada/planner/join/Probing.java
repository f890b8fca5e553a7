package dev.jangada.planner.join;

import dev.jangada.planner.graph.StepResults.BuildTable;
import java.util.Optional;

/** The operator of a broadcast join. A caller that has its keys as columns can look them up itself. */
public interface Probing extends BatchingOperator {
    /** Returns the table of the build side, which the first call loads. */
    BuildTable table();

    /** Returns whether a pair without a match has no result. */
    boolean ignoresUnmatched();

    /** Returns whether a pair with a match has no result. */
    boolean ignoresMatched();

    /** Returns the function that gets the values of the probe side, or empty if they are the results themselves. */
    Optional<Object> function();

    /** Returns the position of these values among the arguments of the function. */
    int parameter();

    /** Produces the results of a pair, given the {@link BuildTable#match} of its key. No pair may be held back. */
    void join(Object key, Object value, int match) throws Exception;
}
