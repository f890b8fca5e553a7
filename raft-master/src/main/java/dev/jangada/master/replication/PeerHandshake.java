package dev.jangada.master.replication;

import dev.jangada.core.LogFormat;
import java.util.List;
import java.util.Optional;

/**
 * A master as it introduces itself to another one.
 *
 * @param cluster its cluster
 * @param master its id
 * @param api where it answers, {@code host:port}
 * @param disk drawn at random when its directory was made; empty for one that has none yet
 * @param boot how often it was started on that disk
 * @param start drawn at random at each start, so that a copy of a disk that is started in its place has another one
 * @param generation of the cluster, as far as it knows: one more after each recovery from the loss of a majority
 * @param index a log index that it holds on disk and that is committed as far as it knows; when it starts, its last one
 * @param runs whether it takes part; false while it is about to start
 * @param formats of the log: what it knows, and what its log has reached
 * @param known the masters that it has met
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
        List<KnownPeer> known) {
    public PeerHandshake {
        known = List.copyOf(known);
    }

    /**
     * Which log formats a master can apply.
     *
     * @param known the latest one that it knows
     * @param agreed the one that its log has reached; {@link LogFormat#FIRST} for one that is about to start
     */
    public record Formats(int known, int agreed) {
        /** Of a master that is about to start. */
        public static Formats beforeStart(int known) {
            return new Formats(known, LogFormat.FIRST);
        }
    }

    /**
     * A master as another one remembers it.
     *
     * @param master its id
     * @param api where it answered
     * @param disk the disk that it ran on
     * @param boot how often it had been started on that disk
     * @param start the last of these starts
     * @param index the committed log index that it held
     */
    public record KnownPeer(String master, String api, String disk, long boot, String start, long index) {}

    /** What this master remembers of another one. */
    public Optional<KnownPeer> known(String other) {
        return known.stream().filter(peer -> peer.master().equals(other)).findFirst();
    }
}
