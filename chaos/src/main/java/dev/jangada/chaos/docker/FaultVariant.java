package dev.jangada.chaos.docker;

import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Roles;
import java.util.Optional;
import java.util.Random;

/**
 * One way to break containers.
 *
 * @param scenario the id of the scenario that it stands for in the list of docs/internals/verification.md; empty if none
 * @param injector how it is done
 */
record FaultVariant(String scenario, Injector injector) {
    /** Begins a fault. */
    @FunctionalInterface
    interface Injector {
        /** The fault, or empty if there is nothing that it could hit now, or the engine refuses. */
        Optional<Injection> begin(Random random, Roles roles) throws Exception;
    }

    /** A fault under way. */
    static Optional<Injection> begun(String description, Impact impact, ActiveFault.Healing healing) {
        return Optional.of(new ActiveFault(description, impact, healing));
    }
}
