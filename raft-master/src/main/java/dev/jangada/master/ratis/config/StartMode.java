package dev.jangada.master.ratis.config;

/**
 * Selects what a master does if its directory is not initialized. All modes behave the same for an initialized
 * directory.
 */
public enum StartMode {
    /** Refuse to start. */
    RESTART,
    /** Create a new group with the other listed masters, which must use the same mode. */
    BOOTSTRAP,
    /** Start with an empty log and wait until a leader adds this master to its group. */
    JOIN
}
