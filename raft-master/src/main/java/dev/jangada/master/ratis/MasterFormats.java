package dev.jangada.master.ratis;

import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.master.replication.PeerHandshake;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;

/** Remembers which log formats the other masters said that they know. Thread-safe. */
final class MasterFormats {
    /** Masters greet each other every few seconds; one that did not for so long may come back as an older version. */
    private static final long FRESH_NANOS = 20_000_000_000L;

    /** Masters come and go; a cluster never sees so many. */
    private static final int MAX_PEERS = 1_000;

    private final int own;
    private final IntSupplier agreed;
    private final Map<String, Heard> heard = new ConcurrentHashMap<>();

    private record Heard(int format, long atNanos) {}

    /**
     * Of a master that knows the formats up to {@code own}.
     *
     * @param agreed the format that its log has reached
     */
    MasterFormats(int own, IntSupplier agreed) {
        this.own = own;
        this.agreed = agreed;
    }

    /** What this master says of itself. */
    PeerHandshake.Formats self() {
        return new PeerHandshake.Formats(own, agreed.getAsInt());
    }

    void note(PeerHandshake other, long nowNanos) {
        if (heard.size() < MAX_PEERS || heard.containsKey(other.master())) {
            heard.put(other.master(), new Heard(other.formats().known(), nowNanos));
        }
    }

    /** What the masters of a group know; in the midst of a change these are the old and the new ones. */
    FormatUpgrade.SupportedFormats of(RaftConfiguration group, RaftPeerId self, long nowNanos) {
        List<Integer> others = Stream.concat(group.getCurrentPeers().stream(), group.getPreviousPeers().stream())
                .map(RaftPeer::getId)
                .filter(peer -> !peer.equals(self))
                .distinct()
                .map(peer -> heard.get(peer.toString()))
                .map(last ->
                        last == null || nowNanos - last.atNanos() > FRESH_NANOS ? FormatUpgrade.UNHEARD : last.format())
                .toList();
        return new FormatUpgrade.SupportedFormats(own, others);
    }
}
