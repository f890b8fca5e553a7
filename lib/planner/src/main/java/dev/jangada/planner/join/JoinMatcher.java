package dev.jangada.planner.join;

import java.util.List;

/** Computes the results of a {@link ValueJoin} from values with the same key, whatever strategy has found them. */
public interface JoinMatcher {
    /** Produces the results for one left value from all right values of its key. */
    void match(Object key, Object left, List<Object> right) throws Exception;

    /** Produces the results for one pair of values. */
    void emit(Object key, Object left, Object right) throws Exception;
}
