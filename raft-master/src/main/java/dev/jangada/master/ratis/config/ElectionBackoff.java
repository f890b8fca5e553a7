package dev.jangada.master.ratis.config;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides how much longer a master waits for the others while the group is slow. With a fixed timeout:
 *
 * <ol>
 *   <li>The disk of m2 needs half a second for each sync, and a vote needs two syncs.
 *   <li>m1 asks m2 for its vote, and gives up before the answer arrives.
 *   <li>m1 asks again in a new term, so m2 must sync another vote. No leader is ever elected.
 * </ol>
 *
 * <p>The factor grows only on evidence that the masters run but are slow: elections that fail repeatedly, terms that
 * this master gives up repeatedly, and answers that arrive late. An outage of the majority gives no such evidence, so
 * it does not delay the election after it.
 *
 * <p>An election has failed if its term ends before this master has applied an entry of it. A single failure is usually
 * a split vote.
 *
 * <p>The caller supplies the time. Not thread-safe.
 */
public final class ElectionBackoff {
    /** The largest factor, which gives an election timeout of an hour by default. */
    public static final int FACTOR_MAX = 4096;

    /** The factor halves after this time without new evidence. */
    static final Duration RECOVERY = Duration.ofSeconds(30);

    private final long termAtStart;
    private long term;
    private boolean previousHasFailed;
    private OptionalLong steppedDownNanos = OptionalLong.empty();
    private long changedNanos;
    private int factor = 1;

    /** Creates the policy for a master that starts in {@code term}. The outcome of that term is not known. */
    public ElectionBackoff(long term) {
        this.termAtStart = term;
        this.term = term;
    }

    /**
     * Returns the factor for the upper bound of the election timeout: a power of two from 1 to {@link #FACTOR_MAX}.
     *
     * @param appliedTerm the term of the last entry that this master has applied
     */
    public int factor(long currentTerm, long appliedTerm, long nowNanos) {
        boolean hasFailed = currentTerm > term && appliedTerm < term && term != termAtStart;
        boolean hasFailedAgain = hasFailed && previousHasFailed;
        if (currentTerm > term) {
            previousHasFailed = hasFailed;
        }
        if (hasFailedAgain) {
            grow(nowNanos);
        } else if (appliedTerm < currentTerm) {
            changedNanos = nowNanos; // An election may take longer than the recovery.
        } else if (factor > 1 && nowNanos - changedNanos >= RECOVERY.toNanos()) {
            factor /= 2;
            changedNanos = nowNanos;
        }
        term = currentTerm;
        return factor;
    }

    /**
     * Records that this master has given up its term without a successor. Doing so once is usually due to a partition.
     */
    public void steppedDown(long nowNanos) {
        if (steppedDownNanos.isPresent() && nowNanos - steppedDownNanos.getAsLong() < factor * RECOVERY.toNanos()) {
            grow(nowNanos);
        }
        steppedDownNanos = OptionalLong.of(nowNanos);
    }

    /** Records a measurement by which the timeout must be {@code needed} times its usual length. */
    public void measured(double needed, long nowNanos) {
        while (factor < Math.min(needed, FACTOR_MAX)) {
            factor *= 2;
        }
        if (needed > factor / 2.0) {
            changedNanos = nowNanos;
        }
    }

    private void grow(long nowNanos) {
        factor = Math.min(2 * factor, FACTOR_MAX);
        changedNanos = nowNanos;
    }
}
