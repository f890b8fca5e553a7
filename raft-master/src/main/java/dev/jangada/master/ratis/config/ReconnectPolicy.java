package dev.jangada.master.ratis.config;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides when to replace the connection to one silent master. Ratis has no keep-alive or idle timeout for its
 * connections. Without this policy:
 *
 * <ol>
 *   <li>The host of follower m2 vanishes without closing its connections.
 *   <li>m2 starts again under the same name, at another IP address.
 *   <li>The leader keeps writing to the old connection. It looks up a name only when it connects, so m2 does not catch
 *       up.
 *   <li>When another follower stops, the cluster commits nothing, although a majority is running.
 * </ol>
 *
 * <p>A connection that is still opening is silent too. Each replacement therefore gets twice the time of the one before
 * it. A connection that has failed is not opening, and is replaced at a constant interval. That ends the backoff of
 * gRPC, which would grow to two minutes.
 *
 * <p>With the default times, a dead connection delays a follower by about seven seconds. Three pass in silence, and
 * Ratis waits three more for the old streams to end.
 *
 * <p>The caller supplies the time. Not thread-safe.
 */
public final class ReconnectPolicy {
    /** The usual times apply again after the master has not been silent for this long. */
    static final Duration RECOVERY = Duration.ofMinutes(1);

    private static final int MAX_DOUBLINGS = 9;

    private final Times times;
    private OptionalLong replacedNanos = OptionalLong.empty();
    private long silentAtNanos;

    /** The number of connections in a row that were replaced although they had not failed. */
    private int unanswered;

    /**
     * The timeouts for reconnecting.
     *
     * @param silence how long a leader tolerates a silent follower
     * @param opening how long a connection may take to open at first, which is also how long a leader may commit
     *     nothing
     * @param pause the interval between replacements of a connection that has failed
     */
    public record Times(Duration silence, Duration opening, Duration pause) {
        /**
         * The defaults. A connection gets longer than an election takes on a busy machine, so that none is disrupted.
         */
        static final Times USUAL = new Times(Duration.ofSeconds(3), Duration.ofSeconds(10), Duration.ofSeconds(5));

        Times scaled(int factor) {
            return new Times(silence.multipliedBy(factor), opening.multipliedBy(factor), pause.multipliedBy(factor));
        }
    }

    public ReconnectPolicy(Times times) {
        this.times = times;
    }

    /**
     * Returns whether to replace the connection now.
     *
     * @param silence how long this master has been waiting for any answer of the other
     * @param hasLeader whether the group has a leader, so that the connection should have been working
     * @param hasFailed whether the latest call has failed, instead of being unanswered
     */
    public boolean isDue(Duration silence, boolean hasLeader, boolean hasFailed, long nowNanos) {
        if (silence.compareTo(times.silence()) < 0) {
            if (nowNanos - silentAtNanos >= RECOVERY.toNanos()) {
                unanswered = 0;
            }
            return false;
        }
        silentAtNanos = nowNanos;
        long waitedNanos = replacedNanos.isPresent()
                ? Math.min(silence.toNanos(), nowNanos - replacedNanos.getAsLong())
                : silence.toNanos();
        if (waitedNanos < timeout(hasLeader, hasFailed).toNanos()) {
            return false;
        }
        replacedNanos = OptionalLong.of(nowNanos);
        unanswered = hasFailed ? 1 : Math.min(unanswered + 1, MAX_DOUBLINGS + 1);
        return true;
    }

    private Duration timeout(boolean hasLeader, boolean hasFailed) {
        if (hasFailed) {
            return times.pause();
        }
        if (unanswered == 0) {
            return hasLeader ? times.silence() : times.opening();
        }
        return times.opening().multipliedBy(1L << (unanswered - 1));
    }
}
