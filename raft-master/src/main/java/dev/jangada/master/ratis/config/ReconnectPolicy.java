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
 * To which masters this one should connect anew, as nothing comes through: a connection may lead to an address that is
 * another master's by now, or to a machine that is gone without a word, and the raft library would keep it. Pure: time
 * comes in. Not thread-safe. Decision 27.
 */
public final class ReconnectPolicy {
    private final Times times;
    private final Map<RaftPeerId, Long> last = new HashMap<>();
    private long leaderKnownNanos;

    /**
     * When to connect anew.
     *
     * @param silence how long a leader bears that a follower does not answer
     * @param leaderless how long a master knows of no leader before it connects anew to all, and how long a leader may
     *     fail to get ready
     * @param pause from one attempt to the next
     */
    public record Times(Duration silence, Duration leaderless, Duration pause) {
        /** Leaderless for longer than elections take when masters start on a busy machine, so as not to disturb them. */
        static final Times USUAL = new Times(Duration.ofSeconds(3), Duration.ofSeconds(10), Duration.ofSeconds(5));
    }

    public ReconnectPolicy(Times times, long nowNanos) {
        this.times = times;
        this.leaderKnownNanos = nowNanos;
    }

    /**
     * Those to connect to now: of a leader the followers that have not answered for the time of silence; of others all,
     * when they know of no leader for too long. None more often than after the pause.
     *
     * @param role what the raft library says of this master
     * @param isLeaderKnown whether this master leads or knows who does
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
