package dev.jangada.engine.split;

import dev.jangada.engine.source.SplitRequest;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Reduction;
import java.util.Optional;

/** Chooses the size of splits. */
final class SplitSizing {

    /** A larger split takes too long to repeat after a failure. */
    static final long MAX_BYTES = 128L << 20;
    /** The pairs of a larger split do not fit into the sort buffer of one slot. */
    static final long MAX_SORTED_BYTES = 64L << 20;
    /** Below this size, the overhead of a task becomes noticeable. */
    static final long PREFERRED_MIN_BYTES = 32L << 20;
    /** Below this size, the overhead of a task dominates. */
    static final long MIN_BYTES = 1L << 20;

    private SplitSizing() {}

    /**
     * Returns the requested split size if there is one. Otherwise a large input gets a multiple of the slot count, with
     * splits of at most {@link #maxBytes}. A medium input gets two splits for each slot if these have at least 32 MiB.
     * A small input gets at most one split for each slot, and at most one for each started MiB.
     */
    static long choose(PhysicalStep plan, SplitRequest request, long bytes) {
        if (request.splitBytes() > 0) {
            return request.splitBytes();
        }
        long largest = maxBytes(plan);
        long slots = Math.max(1, request.slots());
        long splits = divideUp(bytes, largest);
        if (splits < 2 * slots) {
            splits = bytes / (2 * slots) >= PREFERRED_MIN_BYTES
                    ? 2 * slots
                    : Math.min(slots, divideUp(bytes, MIN_BYTES));
        } else {
            splits = divideUp(splits, slots) * slots;
        }
        long even = divideUp(bytes, Math.max(1, splits));
        return Math.max(1, Math.min(largest, even));
    }

    /** Aggregates and map-only steps do not buffer their records, so they use larger splits and fewer tasks. */
    private static long maxBytes(PhysicalStep plan) {
        Optional<Reduction> reduction = plan.isMapOnly() && plan.sink() instanceof StepSink.ShuffleOutput sorted
                ? Optional.of(sorted.shuffle().reduction())
                : plan.reduction();
        boolean keepsNoPairs = reduction.isEmpty() || reduction.get() instanceof Reduction.Aggregate;
        return keepsNoPairs ? MAX_BYTES : MAX_SORTED_BYTES;
    }

    private static long divideUp(long a, long b) {
        return (a + b - 1) / b;
    }
}
