package dev.jangada.chaos.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * An endless sequence of faults that is determined by a seed. Not thread-safe.
 *
 * <p>A fault lasts one to eight seconds, so some are shorter and some are longer than an election (about 1 s) and a
 * worker's lease (5 s). The pauses between faults allow recovery, but jobs often span several faults.
 */
public final class FaultSchedule {
    private static final int SHORTEST_MILLIS = 1_000;
    private static final int LONGEST_MILLIS = 8_000;
    private static final int SOONEST_MILLIS = 500;
    private static final int LATEST_MILLIS = 4_000;

    private final Random random;
    private final List<FaultKind> kinds;
    private List<FaultKind> order = List.of();
    private int number;

    /**
     * Creates a schedule.
     *
     * @param seed determines the whole sequence
     * @param kinds the kinds to choose from; at least one. A kind that is listed twice occurs twice as often
     */
    public FaultSchedule(long seed, Collection<FaultKind> kinds) {
        this.random = new Random(seed);
        this.kinds = kinds.stream().sorted().toList();
        if (this.kinds.isEmpty()) {
            throw new IllegalArgumentException("a schedule needs at least one kind of fault");
        }
    }

    /** Returns the next fault. Every kind occurs once per round, so that a short run covers all of them. */
    public PlannedFault next() {
        if (number % kinds.size() == 0) {
            shuffle();
        }
        FaultKind kind = order.get(number % kinds.size());
        number++;
        Duration after = Duration.ofMillis(SOONEST_MILLIS + random.nextInt(LATEST_MILLIS - SOONEST_MILLIS));
        Duration duration = Duration.ofMillis(SHORTEST_MILLIS + random.nextInt(LONGEST_MILLIS - SHORTEST_MILLIS));
        return new PlannedFault(number, after, kind, random.nextLong(), duration);
    }

    private void shuffle() {
        List<FaultKind> next = new ArrayList<>(kinds);
        Collections.shuffle(next, random);
        order = next;
    }
}
