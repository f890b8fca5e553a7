package dev.jangada.master.ratis;

import dev.jangada.master.replication.LeaderlessTime;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;

/**
 * Tracks when this master last heard from a leader, on its monotonic clock. The time is sampled, because Ratis discards
 * it when an election starts. Guarded by this object's lock.
 *
 * <p>A new leader writes this time to the log in {@code BeginTerm}, so that every master reports the same duration for
 * a failover, even after that leader is gone. If all masters restarted together, none saw the outage, and the duration
 * is too short.
 */
final class LeaderContactTracker {
    private boolean heard;
    private long lastNanos;
    private long heardTerm;
    private Optional<LeaderlessTime> leaderless = Optional.empty();

    /** Samples the Ratis role information at {@code nowNanos}. */
    synchronized void sample(
            RoleInfoProto role, boolean leaderKnown, boolean leadsAndIsReady, long term, long nowNanos) {
        switch (role.getRole()) {
            case LEADER -> {
                // The outage lasts until the elected leader is ready.
                if (leadsAndIsReady) {
                    remember(term, nowNanos);
                }
            }
            case FOLLOWER -> {
                FollowerInfoProto follower = role.getFollowerInfo();
                if (leaderKnown && follower.hasLeaderInfo()) {
                    long elapsed = follower.getLeaderInfo().getLastRpcElapsedTimeMs();
                    remember(term, nowNanos - TimeUnit.MILLISECONDS.toNanos(elapsed));
                }
            }
            default -> {
                // A candidate has no leader.
            }
        }
    }

    private void remember(long term, long nanos) {
        if (term > heardTerm) {
            long millis = silentMillis(nanos);
            if (!heard || millis >= LeaderlessTime.SHORTEST_MILLIS) {
                leaderless = Optional.of(new LeaderlessTime(heardTerm, term, millis));
            }
            heardTerm = term;
        }
        if (!heard || nanos - lastNanos > 0) {
            heard = true;
            lastNanos = nanos;
        }
    }

    synchronized Optional<LeaderlessTime> leaderless() {
        return leaderless;
    }

    /** Returns the time since the last leader contact, or 0 if there has never been one. */
    synchronized long silentMillis(long nowNanos) {
        return heard ? Math.max(1, TimeUnit.NANOSECONDS.toMillis(nowNanos - lastNanos)) : 0;
    }
}
