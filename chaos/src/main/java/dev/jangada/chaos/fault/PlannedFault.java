package dev.jangada.chaos.fault;

import java.time.Duration;
import java.util.Random;

/**
 * A fault that is to come. Whom it hits and how is left to the moment, for it depends on who leads then, but is drawn
 * from {@code choice} alone.
 *
 * @param number its place in the schedule, from 1
 * @param delay how long after the end of the one before
 * @param kind its kind
 * @param seed the seed of all choices about it
 * @param duration how long it lasts
 */
public record PlannedFault(int number, Duration delay, FaultKind kind, long seed, Duration duration) {
    /** The choices, anew for each caller. */
    public Random random() {
        return new Random(seed);
    }

    @Override
    public String toString() {
        return "#" + number + " " + kind.option();
    }
}
