package dev.jangada.master.replication;

import java.util.List;
import java.util.Optional;

/**
 * A master's view of its Raft group at one moment.
 *
 * @param self this master's id
 * @param role its Raft role
 * @param term the current term
 * @param leader the leader, if known
 * @param silentMillis the time since this master last heard from a leader or was one; 0 if never
 * @param leaderReady whether this master is the leader and has caught up, which it needs in order to serve requests
 * @param appliedIndex the last log index applied locally
 * @param commitIndex the last log index known to be committed
 * @param caughtUp whether this master has applied what the leader has committed, apart from the latest entries
 * @param alive whether the replica is running; if not, the process must exit
 * @param masters all members of the group; empty if this master is not one of them
 */
public record Leadership(
        String self,
        Role role,
        long term,
        Optional<MasterAddress> leader,
        long silentMillis,
        boolean leaderReady,
        long appliedIndex,
        long commitIndex,
        boolean caughtUp,
        boolean alive,
        List<MasterAddress> masters) {
    /** A Raft role. */
    public enum Role {
        LEADER,
        FOLLOWER,
        CANDIDATE
    }

    /**
     * A master's id and the {@code host:port} of its three services. {@code httpAddress} is empty if it has no HTTP
     * port.
     */
    public record MasterAddress(String id, String raftAddress, String apiAddress, String httpAddress) {}
}
