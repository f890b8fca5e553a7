package dev.jangada.master.ratis;

import java.util.OptionalLong;

/**
 * Decides whether a follower has caught up. Guarded by this object's lock.
 *
 * <p>The follower's own commit index cannot tell, because it never exceeds the end of its own log. A restarted master
 * would look ready while it still waits for a snapshot, and a rolling upgrade would stop the next master. Nothing
 * could be committed until the snapshot had arrived.
 */
final class CatchUp {
    /** Under load, a follower is always a few entries behind. */
    private static final long MAX_LAG = 1_000;

    /** The first commit index of a leader that this process saw. */
    private long target = -1;

    /** Takes the leader's commit index, if it is known, and the index that this master has applied. */
    synchronized boolean isDone(OptionalLong leaderCommit, long applied) {
        if (leaderCommit.isEmpty()) {
            return false;
        }
        if (target < 0) {
            target = leaderCommit.getAsLong();
        }
        return applied >= target && leaderCommit.getAsLong() - applied <= MAX_LAG;
    }
}
