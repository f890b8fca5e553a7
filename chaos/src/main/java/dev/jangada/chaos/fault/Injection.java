package dev.jangada.chaos.fault;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * A fault that is in effect.
 *
 * @param description the action and its target, such as {@code SIGKILL of m2}
 * @param impact the affected nodes
 * @param healing ends the fault
 * @param reactionCheck returns a message if the cluster has reacted incorrectly, for example if a master keeps running
 *     with a corrupt log. It is called once, before the fault is healed, and may block
 * @param hitCheck returns whether anything has run into the fault, such as traffic into a cut link. It is called once,
 *     before the fault is healed
 */
public record Injection(
        String description,
        Impact impact,
        Healing healing,
        Supplier<Optional<String>> reactionCheck,
        Callable<Boolean> hitCheck) {
    /** Creates a fault that requires no particular reaction from the cluster. */
    public Injection(String description, Impact impact, Healing healing) {
        this(description, impact, healing, Optional::empty);
    }

    /** Creates a fault that hits whenever its nodes have work. */
    public Injection(String description, Impact impact, Healing healing, Supplier<Optional<String>> reactionCheck) {
        this(description, impact, healing, reactionCheck, () -> true);
    }

    /** Returns a copy that can miss although its nodes have work. A fault that costs work has hit in any case. */
    public Injection hittingIf(Callable<Boolean> check) {
        return new Injection(description, impact, healing, reactionCheck, check);
    }

    /** Returns a copy that has hit only if it costs work. */
    public Injection hittingIfCostly() {
        return hittingIf(() -> false);
    }

    /** Ends the fault. */
    public void heal() throws Exception {
        healing.run();
    }
}
