package dev.jangada.chaos.fault;

import java.util.Optional;
import java.util.Random;

/**
 * One way to inject a kind of fault into a particular cluster.
 *
 * @param kind the kind of fault
 * @param name distinguishes it from the other variants of its kind
 * @param scenario the id of the verification scenario that it covers; empty if there is none
 * @param injector starts the fault
 */
public record Variant(FaultKind kind, String name, String scenario, Injector injector) {
    /** Starts a fault. */
    @FunctionalInterface
    public interface Injector {
        /**
         * Returns the active fault, or empty if there is currently no suitable node or the system refuses.
         *
         * @param random the only source of random choices, so that a seed repeats them
         * @param roles the current roles of the nodes
         */
        Optional<Injection> begin(Random random, Roles roles) throws Exception;
    }

    /** Creates a variant that covers no verification scenario. */
    public Variant(FaultKind kind, String name, Injector injector) {
        this(kind, name, "", injector);
    }

    /** Returns a copy that covers a verification scenario. */
    public Variant covering(String scenarioId) {
        return new Variant(kind, name, scenarioId, injector);
    }

    @Override
    public String toString() {
        return kind.option() + "/" + name;
    }
}
