package dev.jangada.chaos.fault;

import java.util.Optional;

/** A fault that is in effect. */
public interface Injection {
    /** Returns the action and its target, such as {@code SIGKILL of m2}. */
    String description();

    /** Returns the affected nodes. */
    Impact impact();

    /**
     * Returns a message if the cluster has reacted incorrectly, for example if a master keeps running with a corrupt
     * log. It is called once, before the fault is healed, and may block.
     */
    default Optional<String> checkReaction() {
        return Optional.empty();
    }

    /**
     * Ends the fault by restarting processes, restoring links or freeing disk space. It does not wait for the cluster
     * to recover.
     */
    void heal() throws Exception;
}
