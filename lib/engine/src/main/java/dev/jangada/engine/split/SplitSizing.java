package dev.jangada.engine.split;

import dev.jangada.engine.source.SplitRequest;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Reduction;
import java.util.Optional;

/** Chooses how large splits are. */
final class SplitSizing {

    /** Above this a split takes long to repeat when it fails. */
    static final long MAX_BYTES = 128L << 20;
    /** Above this the pairs of a split, when all of them are sorted, have no room in the buffer of a slot. */
    static final long MAX_SORTED_BYTES = 64L << 20;
    /** Below this the cost of a task shows. */
    static final long PREFERRED_MIN_BYTES = 32L << 20;
    /** Below this a task is hardly worth its start. */
    static final long MIN_BYTES = 1L << 20;

    private SplitSizing() {}

    /**
     * The size of splits: as requested; or at most {@link #maxBytes}, and so that all slots have as many, but two per slot as
     * long as they have 32 MiB; or for small inputs one split per slot, of at least 1 MiB.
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

    /**
     * An aggregate costs a task its table of keys, however many records it has seen, and a map-only job nothing but its start:
     * both are better off with fewer tasks.
     */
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
