package dev.jangada.planner.graph;

import dev.jangada.api.internal.DataSetNames;

/**
 * Names the data set that a definition writes.
 *
 * @param name its name
 * @param appends whether the objects that it has stay
 */
public record SaveTarget(String name, boolean appends) {
    /** Checks the name. */
    public SaveTarget {
        DataSetNames.check(name);
    }
}
