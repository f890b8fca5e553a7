package dev.jangada.master.ratis.config;

import java.time.Duration;

/**
 * Decides how much longer a master waits after elections have failed. With a fixed timeout:
 *
 * <ol>
 *   <li>The disk of m2 needs half a second for each sync, and a vote needs two syncs.
 *   <li>m1 asks m2 for its vote, and gives up before the answer arrives.
 *   <li>m1 asks again in a new term, so m2 must sync another vote. No leader is ever elected.
 * </ol>
 *
 * <p>An election has failed if its term ends before this master has applied an entry of it. A term begins only after a
 * majority has granted a pre-vote, so an outage of that majority causes no backoff. Neither does a single failure,
 * which is usually a split vote.
 *
 * <p>The caller supplies the time. Not thread-safe.
 */
public final class ElectionBackoff {
    /**
     * The largest factor, which gives 3.6 s by default. A leader that is cut off steps down after at most twice that
     * time. Its workers must reach its successor within two leases, which are 10 s.
     */
    public static final int FACTOR_MAX = 4;

    /** The factor halves after this time without a repeated failure. */
    static final Duration RECOVERY = Duration.ofSeconds(30);

    private final long termAtStart;
    private long term;
    private boolean previousHasFailed;
    private long changedNanos;
    private int factor = 1;

    /** Creates the policy for a master that starts in {@code term}. The outcome of that term is not known. */
    public ElectionBackoff(long term) {
        this.termAtStart = term;
        this.term = term;
    }

    /**
     * Returns the factor for the upper bound of the election timeout, from 1 to {@link #FACTOR_MAX}.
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
            factor = Math.min(2 * factor, FACTOR_MAX);
            changedNanos = nowNanos;
        } else if (factor > 1 && nowNanos - changedNanos >= RECOVERY.toNanos()) {
            factor /= 2;
            changedNanos = nowNanos;
        }
        term = currentTerm;
        return factor;
    }
}
