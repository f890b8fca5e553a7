package dev.jangada.master.replication;

import dev.jangada.core.LogFormat;
import java.util.List;
import java.util.Optional;

/**
 * The identity and log position that a master sends to its peers. Masters use it to detect stale disks and to agree on
 * the log format.
 *
 * @param cluster the cluster's id
 * @param master the sender's {@linkplain MemberIds member id}
 * @param api the sender's API address, as {@code host:port}
 * @param disk the random id of its data directory, or an empty string if that is not initialized
 * @param boot how many times it has started on that disk
 * @param start a random id for this start, which distinguishes copies of a disk with the same boot count
 * @param generation the cluster's generation as the sender knows it; each quorum recovery increments it
 * @param index a committed log index that it has on disk; before it has started, the index of its last entry
 * @param runs whether it participates in the group; false while it is starting
 * @param formats the log formats that it supports and uses
 * @param heapBytes its maximum heap size
 * @param known its records of the other masters
 */
public record PeerHandshake(
        String cluster,
        String master,
        String api,
        String disk,
        long boot,
        String start,
        long generation,
        long index,
        boolean runs,
        Formats formats,
        long heapBytes,
        List<KnownPeer> known) {
    public PeerHandshake {
        known = List.copyOf(known);
    }

    /**
     * The log formats of a master.
     *
     * @param known the newest format that it supports
     * @param agreed the format that its log uses; {@link LogFormat#FIRST} while it is starting
     */
    public record Formats(int known, int agreed) {
        /** Returns the formats of a master that is starting. */
        public static Formats beforeStart(int known) {
            return new Formats(known, LogFormat.FIRST);
        }
    }

    /**
     * One master's record of another.
     *
     * @param master the other master's member id
     * @param api its API address
     * @param disk its disk id
     * @param boot its boot count on that disk
     * @param start the id of its latest start
     * @param index the committed log index that it had
     */
    public record KnownPeer(String master, String api, String disk, long boot, String start, long index) {}

    /** Returns the sender's record of master {@code other}. */
    public Optional<KnownPeer> known(String other) {
        return known.stream().filter(peer -> peer.master().equals(other)).findFirst();
    }
}
