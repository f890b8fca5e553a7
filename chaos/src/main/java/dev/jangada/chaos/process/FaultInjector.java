package dev.jangada.chaos.process;

import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import java.util.Optional;

/** Injects one kind of fault into a cluster of local processes. */
interface FaultInjector {
    /** Returns why this fault cannot be injected on this machine, or empty if it can. */
    default Optional<String> unavailableReason() {
        return Optional.empty();
    }

    /** Starts a fault. Returns empty if there is currently no suitable target or the system refuses. */
    Optional<Injection> inject(PlannedFault fault, Roles roles) throws Exception;
}
