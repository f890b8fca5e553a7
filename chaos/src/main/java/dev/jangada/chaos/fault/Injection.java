package dev.jangada.chaos.fault;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * A fault that is in effect.
 *
 * @param description the action and its target, such as {@code SIGKILL of m2}
 * @param impact the affected nodes
 * @param healing ends the fault
 * @param reactionCheck returns a message if the cluster has reacted incorrectly, for example if a master keeps running
 *     with a corrupt log. It is called once, before the fault is healed, and may block
 */
public record Injection(String description, Impact impact, Healing healing, Supplier<Optional<String>> reactionCheck) {
    /** Creates a fault that requires no particular reaction from the cluster. */
    public Injection(String description, Impact impact, Healing healing) {
        this(description, impact, healing, Optional::empty);
    }

    /** Ends the fault. */
    public void heal() throws Exception {
        healing.run();
    }
}
