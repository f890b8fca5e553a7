package dev.jangada.simulator.model;

import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.simulator.schedule.Schedule;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The source of all random decisions in a run: whether a fault occurs, and how long something takes.
 *
 * <p>Each answer is a hash of the seed and the place that asks, and does not depend on earlier questions. The shrinker
 * can therefore remove one fault without changing the others.
 */
public final class SeededRandom {
    private final Schedule schedule;
    private final EventQueue events;
    private final Map<Long, RandomFault> occurred = new LinkedHashMap<>();

    public SeededRandom(Schedule schedule, EventQueue events) {
        this.schedule = schedule;
        this.events = events;
    }

    /** Returns whether the fault occurs at the place identified by {@code a}, {@code b} and {@code c}. */
    public boolean occurs(RandomFault choice, long a, long b, long c) {
        if (events.now() >= schedule.healAt()) {
            return false;
        }
        if (schedule.isExplicit()) {
            return schedule.choices().containsKey(key(choice, a, b, c));
        }
        double rate = schedule.rate(choice);
        if (rate <= 0) {
            return false;
        }
        long key = key(choice, a, b, c);
        if (unit(key) >= rate) {
            return false;
        }
        occurred.put(key, choice);
        return true;
    }

    private long key(RandomFault choice, long a, long b, long c) {
        return EventQueue.mix(EventQueue.mix(EventQueue.mix(
                                EventQueue.mix(schedule.seed() + choice.name().hashCode()) ^ a)
                        ^ b)
                ^ c);
    }

    private static double unit(long key) {
        return (EventQueue.mix(key) >>> 11) * 0x1.0p-53;
    }

    /** Returns a number from {@code low}, inclusive, to {@code high}, exclusive. */
    public long between(long low, long high, long a, long b) {
        long bits = EventQueue.mix(EventQueue.mix(EventQueue.mix(schedule.seed() ^ 0x5DEECE66DL) ^ a) ^ b);
        return low + Math.floorMod(bits, high - low);
    }

    /** Returns the random generator for one attempt of a nondeterministic job. */
    public SplittableRandom forAttempt(long a, long b) {
        return new SplittableRandom(EventQueue.mix(EventQueue.mix(schedule.seed() ^ a) ^ b));
    }

    /** Returns the random faults that have occurred, in order. */
    public Map<Long, RandomFault> occurred() {
        return occurred;
    }
}
