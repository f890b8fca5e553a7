package dev.jangada.planner.physical;

/**
 * The thresholds between the strategies of a join. Jobs use {@link #DEFAULT}. Tests lower them to reach every strategy
 * with small inputs.
 *
 * @param broadcastBytes the limit on the encoded size of all broadcast sides that one task holds in memory
 * @param filterRatio how many times larger than the source of a Bloom filter the input of the filtered side must be
 */
public record JoinLimits(long broadcastBytes, long filterRatio) {
    /** The limits do not depend on a worker's memory, so that every worker would choose the same strategy. */
    public static final JoinLimits DEFAULT = new JoinLimits(32L << 20, 2);
}
