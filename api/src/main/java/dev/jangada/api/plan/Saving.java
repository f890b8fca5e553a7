package dev.jangada.api.plan;

/**
 * Names the data set that a definition writes.
 *
 * @param name its name
 * @param appends whether the objects that it has stay
 */
public record Saving(String name, boolean appends) {
    /** Checks the name. */
    public Saving {
        DataSetNames.check(name);
    }
}
