package dev.jangada.master.ratis.config;

import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MemberIds;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * Converts between master addresses and Ratis peers.
 *
 * <p>Ratis replicates four addresses per peer, but uses only the Raft address in this configuration. The client address
 * therefore carries the API address, and the data stream address carries the HTTP address. Members and their addresses
 * then change in one log entry, whereas a separate list could contradict the group. Using the Ratis client port or data
 * streams would require another place for these addresses.
 *
 * <p>All peers have the same priority, so a healthy leader is never displaced.
 */
public final class RaftPeers {
    private RaftPeers() {}

    /** Returns the peer for a master with this {@linkplain MemberIds member id}. */
    public static RaftPeer peer(MasterAddress master, String memberId) {
        RaftPeer.Builder peer = RaftPeer.newBuilder().setId(memberId).setAddress(master.raftAddress());
        if (!master.apiAddress().isEmpty()) {
            peer.setClientAddress(master.apiAddress());
        }
        if (!master.httpAddress().isEmpty()) {
            peer.setDataStreamAddress(master.httpAddress());
        }
        return peer.build();
    }

    public static MasterAddress master(RaftPeer peer) {
        return new MasterAddress(
                master(peer.getId()),
                orEmpty(peer.getAddress()),
                orEmpty(peer.getClientAddress()),
                orEmpty(peer.getDataStreamAddress()));
    }

    /**
     * Returns the Raft group id. Each generation has its own, so masters of different generations never replicate to
     * each other.
     */
    public static RaftGroupId groupId(String clusterId, long generation) {
        String name = "jangada:" + clusterId + (generation == 0 ? "" : ":" + generation);
        return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
    }

    public static RaftGroup group(RaftGroupId id, List<MasterAddress> masters) {
        return RaftGroup.valueOf(
                id, masters.stream().map(founder -> peer(founder, founder.id())).toList());
    }

    public static RaftPeerId id(String memberId) {
        return RaftPeerId.valueOf(memberId);
    }

    /** Returns the id of a member's master. */
    public static String master(RaftPeerId member) {
        return MemberIds.master(member.toString());
    }

    /** Returns the member that has this master's id. */
    public static Optional<RaftPeerId> member(Collection<RaftPeer> members, String master) {
        return members.stream()
                .map(RaftPeer::getId)
                .filter(id -> master(id).equals(master))
                .findFirst();
    }

    private static String orEmpty(@Nullable String address) {
        return address == null ? "" : address;
    }
}
