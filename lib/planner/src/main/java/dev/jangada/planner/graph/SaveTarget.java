package dev.jangada.planner.graph;

import dev.jangada.common.DataSetNames;

/**
 * The named data set that a job writes.
 *
 * @param name the name of the data set
 * @param appends whether the existing objects are kept
 */
public record SaveTarget(String name, boolean appends) {
    /** Checks the name. */
    public SaveTarget {
        DataSetNames.check(name);
    }
}
