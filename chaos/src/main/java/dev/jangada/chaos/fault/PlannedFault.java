package dev.jangada.chaos.fault;

import java.time.Duration;
import java.util.Random;

/**
 * A scheduled fault. Its target is chosen when it is injected, from {@code seed} and the roles at that time.
 *
 * @param number its position in the schedule, starting at 1
 * @param delay the time since the end of the previous fault
 * @param kind the kind of fault
 * @param seed the seed for all random choices about this fault
 * @param duration how long the fault lasts
 */
public record PlannedFault(int number, Duration delay, FaultKind kind, long seed, Duration duration) {
    /** Returns a new generator for the choices about this fault. Each call gives the same sequence. */
    public Random random() {
        return new Random(seed);
    }

    @Override
    public String toString() {
        return "#" + number + " " + kind.option();
    }
}
