package dev.jangada.chaos.fault;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/**
 * A scheduled fault. Its nodes are chosen when it is injected, from {@code seed} and the roles at that time.
 *
 * @param number its position in the schedule, starting at 1
 * @param delay the time since the end of the previous fault
 * @param variant the kind and variant of the fault
 * @param seed the seed for all random choices about this fault
 * @param duration how long the fault lasts
 */
public record PlannedFault(int number, Duration delay, Variant variant, long seed, Duration duration) {
    /** Starts the fault. Returns empty if there is currently no suitable node or the system refuses. */
    public Optional<Injection> inject(Roles roles) throws Exception {
        return variant.injector().begin(new Random(seed), roles);
    }

    @Override
    public String toString() {
        return "#" + number + " " + variant;
    }
}
