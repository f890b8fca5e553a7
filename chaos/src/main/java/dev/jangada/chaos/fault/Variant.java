package dev.jangada.chaos.fault;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/**
 * One way to inject a kind of fault into a particular cluster.
 *
 * @param kind the kind of fault
 * @param name distinguishes it from the other variants of its kind
 * @param scenario the id of the verification scenario that it covers; empty if there is none
 * @param duration how long the fault lasts; empty if the schedule chooses that
 * @param injector starts the fault
 */
public record Variant(FaultKind kind, String name, String scenario, Optional<Duration> duration, Injector injector) {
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
        this(kind, name, "", Optional.empty(), injector);
    }

    /** Returns a copy that covers a verification scenario. */
    public Variant covering(String scenarioId) {
        return new Variant(kind, name, scenarioId, duration, injector);
    }

    /** Returns a copy that lasts for a fixed time. A run that has less time left skips it. */
    public Variant lasting(Duration time) {
        return new Variant(kind, name, scenario, Optional.of(time), injector);
    }

    @Override
    public String toString() {
        return kind.option() + "/" + name;
    }
}
