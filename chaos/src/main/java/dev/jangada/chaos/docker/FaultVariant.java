package dev.jangada.chaos.docker;

import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Roles;
import java.util.Optional;
import java.util.Random;

/**
 * One way to inject a kind of fault into containers.
 *
 * @param scenario the id of the verification scenario that it covers; empty if there is none
 * @param injector starts the fault
 */
record FaultVariant(String scenario, Injector injector) {
    /** Starts a fault. */
    @FunctionalInterface
    interface Injector {
        /** Returns the active fault, or empty if there is currently no target or Docker refuses. */
        Optional<Injection> begin(Random random, Roles roles) throws Exception;
    }

    /** Wraps a fault that has been started. */
    static Optional<Injection> begun(String description, Impact impact, ActiveFault.Healing healing) {
        return Optional.of(new ActiveFault(description, impact, healing));
    }
}
