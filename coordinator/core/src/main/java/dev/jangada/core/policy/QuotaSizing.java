package dev.jangada.core.policy;

import dev.jangada.core.Limits;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.StateQuota;
import dev.jangada.core.state.ClusterState;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Proposes the memory quota that the smallest heap of the masters can hold. */
public final class QuotaSizing {
    /** Represents the heap of a master that has not reported it. */
    public static final long UNKNOWN = 0;

    private static final long MEBIBYTE = 1 << 20;

    private QuotaSizing() {}

    /**
     * Returns the command that changes the quota, or empty if it should stay.
     *
     * <p>The quota does not grow while a heap is unknown. It does not fall below what the jobs already hold, so a
     * master with a small heap stops new jobs and steps, and lets running steps end.
     *
     * @param heaps the maximum heap size of each master, in bytes, or {@link #UNKNOWN}; at least one must be known
     */
    public static Optional<Command.SetQuota> due(ClusterState state, List<Long> heaps) {
        long smallest =
                Collections.min(heaps.stream().filter(heap -> heap != UNKNOWN).toList());
        long fitting = smallest / StateQuota.HEAP_PER_QUOTA / MEBIBYTE * MEBIBYTE;
        long target = Math.max(Limits.MIN_QUOTA_BYTES, Math.min(fitting, Limits.MAX_QUOTA_BYTES));
        long quota = state.quotaBytes();
        if (target >= quota) {
            return target == quota || heaps.contains(UNKNOWN)
                    ? Optional.empty()
                    : Optional.of(new Command.SetQuota(target));
        }
        long lower = Math.max(target, state.heldBytes());
        // Small changes would add a log entry to each tick.
        return lower == target || lower < quota - quota / 8
                ? Optional.of(new Command.SetQuota(lower))
                : Optional.empty();
    }
}
