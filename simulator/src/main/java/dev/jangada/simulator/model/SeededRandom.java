package dev.jangada.simulator.model;

import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.simulator.schedule.Schedule;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Answers every "does it go wrong here?" and every "how long?" of a run. Each answer depends on the seed and on what is
 * asked about, never on how many questions came before; so a decision that is taken out leaves the others as they are.
 */
public final class SeededRandom {
    private final Schedule schedule;
    private final EventQueue events;
    private final Map<Long, RandomFault> occurred = new LinkedHashMap<>();

    public SeededRandom(Schedule schedule, EventQueue events) {
        this.schedule = schedule;
        this.events = events;
    }

    /** Whether it goes wrong; {@code a}, {@code b} and {@code c} say where. */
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

    /** A number from {@code low} to below {@code high}. */
    public long between(long low, long high, long a, long b) {
        long bits = EventQueue.mix(EventQueue.mix(EventQueue.mix(schedule.seed() ^ 0x5DEECE66DL) ^ a) ^ b);
        return low + Math.floorMod(bits, high - low);
    }

    /** Randomness of one attempt of a job that is not deterministic. */
    public SplittableRandom forAttempt(long a, long b) {
        return new SplittableRandom(EventQueue.mix(EventQueue.mix(schedule.seed() ^ a) ^ b));
    }

    /** Everything that went wrong by chance, in order. */
    public Map<Long, RandomFault> occurred() {
        return occurred;
    }
}
