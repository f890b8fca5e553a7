package dev.jangada.master.ratis.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Decides when to reconnect to silent masters. Ratis has no keep-alive or idle timeout for its connections. Without
 * this policy:
 *
 * <ol>
 *   <li>The host of follower m2 vanishes without closing its connections.
 *   <li>m2 starts again under the same name, at another IP address.
 *   <li>The leader keeps writing to the old connection. It looks up a name only when it connects, so m2 does not catch
 *       up.
 *   <li>When another follower stops, the cluster commits nothing, although a majority is running.
 * </ol>
 *
 * <p>With the default times, a dead connection delays a follower by about seven seconds. Three pass in silence, and
 * Ratis waits three more for the old streams to end.
 *
 * <p>The caller supplies the time. Not thread-safe.
 */
public final class ReconnectPolicy {
    private final Times times;
    private final Map<RaftPeerId, Long> last = new HashMap<>();
    private long leaderKnownNanos;

    /**
     * The timeouts for reconnecting.
     *
     * @param silence how long a leader tolerates a silent follower
     * @param leaderless how long a master may be without a leader before it reconnects to all peers, and how long a
     *     leader may take to become ready
     * @param pause the minimum interval between reconnects to one peer
     */
    public record Times(Duration silence, Duration leaderless, Duration pause) {
        /**
         * The defaults. The leaderless timeout exceeds an election on a busy machine, so that reconnects do not disrupt
         * one.
         */
        static final Times USUAL = new Times(Duration.ofSeconds(3), Duration.ofSeconds(10), Duration.ofSeconds(5));
    }

    public ReconnectPolicy(Times times, long nowNanos) {
        this.times = times;
        this.leaderKnownNanos = nowNanos;
    }

    /**
     * Returns the peers to reconnect to now. A leader reconnects to silent followers. Any other master reconnects to
     * all peers if it has been without a leader for too long.
     *
     * @param role this master's Ratis role
     * @param isLeaderKnown whether this master is the leader or knows the leader
     * @param others the other masters
     */
    public List<RaftPeerId> due(
            RoleInfoProto role, boolean isLeaderKnown, Collection<RaftPeerId> others, long nowNanos) {
        if (isLeaderKnown) {
            leaderKnownNanos = nowNanos;
        }
        List<RaftPeerId> silent = new ArrayList<>();
        if (role.hasLeaderInfo()) {
            for (ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
                if (follower.getLastRpcElapsedTimeMs() >= times.silence().toMillis()) {
                    silent.add(RaftPeerId.valueOf(follower.getId().getId()));
                }
            }
        } else if (nowNanos - leaderKnownNanos >= times.leaderless().toNanos()) {
            silent.addAll(others);
        }
        silent.removeIf(peer -> last.containsKey(peer)
                && nowNanos - last.get(peer) < times.pause().toNanos());
        silent.forEach(peer -> last.put(peer, nowNanos));
        last.keySet().retainAll(others);
        return silent;
    }
}
