package dev.jangada.master.ratis;

import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.core.policy.QuotaSizing;
import dev.jangada.master.replication.HeapCheck;
import dev.jangada.master.replication.PeerHandshake;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;

/** Records the newest log format that each other master supports, and the size of its heap. Thread-safe. */
final class MasterCapabilities {
    /**
     * Masters exchange handshakes every few seconds. A master that is silent for this long may return as an older
     * version.
     */
    private static final long FRESH_NANOS = 20_000_000_000L;

    /** A safety limit that no real cluster reaches. */
    private static final int MAX_PEERS = 1_000;

    private final int own;
    private final IntSupplier agreed;
    private final Map<String, Heard> heard = new ConcurrentHashMap<>();

    private record Heard(int format, long heapBytes, long atNanos) {}

    /**
     * Creates the record for a master that supports formats up to {@code own}.
     *
     * @param agreed supplies the format that the log currently uses
     */
    MasterCapabilities(int own, IntSupplier agreed) {
        this.own = own;
        this.agreed = agreed;
    }

    /** Returns this master's formats, for its handshake. */
    PeerHandshake.Formats self() {
        return new PeerHandshake.Formats(own, agreed.getAsInt());
    }

    void note(PeerHandshake other, long nowNanos) {
        if (heard.size() < MAX_PEERS || heard.containsKey(other.master())) {
            heard.put(other.master(), new Heard(other.formats().known(), other.heapBytes(), nowNanos));
        }
    }

    /**
     * Returns the formats that the group's members support. During a membership change, both old and new members count.
     *
     * <p>An old report does not count. Otherwise:
     *
     * <ol>
     *   <li>During an upgrade, m3 reports the new format. It is then stopped in order to be rolled back.
     *   <li>The last of the other masters is upgraded, and the leader raises the format.
     *   <li>m3 returns with the previous release and cannot read the log.
     * </ol>
     */
    FormatUpgrade.SupportedFormats of(RaftConfiguration group, RaftPeerId self, long nowNanos) {
        List<Integer> others = others(group, self)
                .map(peer -> heard.get(peer.toString()))
                .map(last ->
                        last == null || nowNanos - last.atNanos() > FRESH_NANOS ? FormatUpgrade.UNHEARD : last.format())
                .toList();
        return new FormatUpgrade.SupportedFormats(own, others);
    }

    /** Returns the heap sizes of all members. An old report counts, because a master rarely returns with less. */
    List<Long> heaps(RaftConfiguration group, RaftPeerId self) {
        Stream<Long> others = others(group, self)
                .map(peer -> heard.get(peer.toString()))
                .map(last -> last == null ? QuotaSizing.UNKNOWN : last.heapBytes());
        return Stream.concat(Stream.of(HeapCheck.heapBytes()), others).toList();
    }

    private static Stream<RaftPeerId> others(RaftConfiguration group, RaftPeerId self) {
        return Stream.concat(group.getCurrentPeers().stream(), group.getPreviousPeers().stream())
                .map(RaftPeer::getId)
                .filter(peer -> !peer.equals(self))
                .distinct();
    }
}
