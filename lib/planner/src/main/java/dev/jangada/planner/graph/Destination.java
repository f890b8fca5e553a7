package dev.jangada.planner.graph;

/** The place to which a job writes its result. */
public enum Destination {
    /** Part files in the output directory. */
    DIRECTORY,
    /** Part files in subdirectories of the output. Each element carries the name of its subdirectory. */
    NAMED_OUTPUTS,
    /** A named data set, which stores the pairs in encoded form, sorted and indexed. */
    DATA_SET,
    /** Nowhere: the job discards its result and has no part files. */
    NONE;

    /** Returns a stable id of this destination, for the graph fingerprint. */
    public String id() {
        return switch (this) {
            case DIRECTORY -> "directory";
            case NAMED_OUTPUTS -> "named-outputs";
            case DATA_SET -> "data-set";
            case NONE -> "discard";
        };
    }
}
