package dev.jangada.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of all masters, as reported by one of them. Immutable.
 *
 * @param masters all members of the Raft group
 * @param lastFailover the most recent change of leader, if any
 */
public record MastersStatus(List<Master> masters, Optional<Failover> lastFailover) {

    /** Copies the list. */
    public MastersStatus {
        masters = List.copyOf(masters);
    }

    /**
     * Returns the current leader.
     *
     * @return the leader, or empty if no master that answered is the leader
     */
    public Optional<Master> leader() {
        return masters.stream().filter(master -> master.role().equals("LEADER")).findFirst();
    }

    /**
     * The state of one master.
     *
     * @param id the master's id
     * @param role {@code LEADER}, {@code FOLLOWER}, {@code CANDIDATE} or {@code UNREACHABLE}
     * @param apiAddress the address for clients and workers
     * @param raftAddress the address for other masters
     * @param httpAddress the address of the web console; empty if the master serves none
     * @param term its current Raft term
     * @param appliedIndex the last log index that it has applied
     * @param commitIndex the last log index that it knows to be committed
     * @param stateHash the hash of its state at the applied index, in hexadecimal; empty unless
     *     {@link Jangada#mastersWithHashes} asked for it and the master answered in time
     * @param alive whether its Raft server is running
     * @param version its Jangada version
     */
    public record Master(
            String id,
            String role,
            String apiAddress,
            String raftAddress,
            String httpAddress,
            long term,
            long appliedIndex,
            long commitIndex,
            String stateHash,
            boolean alive,
            String version) {}

    /**
     * A change of leader.
     *
     * @param term the Raft term of the new leader
     * @param leader the id of the new leader
     * @param previousLeader the id of the previous leader; empty if unknown
     * @param at when the new leader became ready
     * @param outage the time from the last contact with the previous leader until the new one was ready; zero if
     *     unknown
     * @param firstAssignment the time from then until the next task assignment; empty if there has been none
     */
    public record Failover(
            long term,
            String leader,
            String previousLeader,
            Instant at,
            Duration outage,
            Optional<Duration> firstAssignment) {}
}
