package dev.jangada.chaos.fault;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;

/**
 * An endless sequence of faults that is determined by a seed. Not thread-safe.
 *
 * <p>A round of the schedule has every variant once. Within a round the kinds take turns, for as long as they have
 * variants left. A short run therefore covers all kinds, and a long run covers all variants.
 *
 * <p>A fault lasts one to eight seconds, so some are shorter and some are longer than an election (about 1 s) and a
 * worker's lease (5 s). The pauses between faults allow recovery, but jobs often span several faults.
 */
public final class FaultSchedule {
    private static final int SHORTEST_MILLIS = 1_000;
    private static final int LONGEST_MILLIS = 8_000;
    private static final int SOONEST_MILLIS = 500;
    private static final int LATEST_MILLIS = 4_000;
    private static final Set<String> OPENING =
            Set.of("kill/leader", "kill/worker", "pause/worker", "partition/leader-unplugged");

    private final Random random;
    private final List<Variant> variants;
    private final Queue<Variant> round = new ArrayDeque<>();
    private int number;

    /**
     * Creates a schedule of the variants that have one of the given kinds.
     *
     * @param seed determines the whole sequence
     * @throws IllegalArgumentException if there is no such variant
     */
    public FaultSchedule(long seed, List<Variant> variants, Set<FaultKind> kinds) {
        this.random = new Random(seed);
        this.variants =
                variants.stream().filter(each -> kinds.contains(each.kind())).toList();
        if (this.variants.isEmpty()) {
            throw new IllegalArgumentException("a schedule needs at least one kind of fault that its target supports");
        }
    }

    /** Returns the next fault. */
    public PlannedFault next() {
        if (round.isEmpty()) {
            planRound();
        }
        return plan(round.remove());
    }

    /** Returns the faults with which every run starts, as far as it includes their kinds. */
    public List<PlannedFault> opening() {
        return variants.stream()
                .filter(variant -> OPENING.contains(variant.toString()))
                .map(this::plan)
                .toList();
    }

    private PlannedFault plan(Variant variant) {
        Duration after = Duration.ofMillis(SOONEST_MILLIS + random.nextInt(LATEST_MILLIS - SOONEST_MILLIS));
        Duration duration = Duration.ofMillis(SHORTEST_MILLIS + random.nextInt(LONGEST_MILLIS - SHORTEST_MILLIS));
        return new PlannedFault(
                ++number, after, variant, random.nextLong(), variant.duration().orElse(duration));
    }

    private void planRound() {
        List<Variant> shuffled = new ArrayList<>(variants);
        Collections.shuffle(shuffled, random);
        Map<FaultKind, Queue<Variant>> byKind = new EnumMap<>(FaultKind.class);
        for (Variant variant : shuffled) {
            byKind.computeIfAbsent(variant.kind(), kind -> new ArrayDeque<>()).add(variant);
        }
        List<Queue<Variant>> left = new ArrayList<>(byKind.values());
        while (!left.isEmpty()) {
            Collections.shuffle(left, random);
            left.forEach(ofKind -> round.add(ofKind.remove()));
            left.removeIf(Queue::isEmpty);
        }
    }
}
