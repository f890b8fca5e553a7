package dev.jangada.master.ratis.workaround;

import dev.jangada.common.DaemonThreads;
import dev.jangada.master.ratis.config.RaftPeers;
import dev.jangada.master.ratis.config.ReconnectPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the connections of Ratis to the other masters. It probes those from which this master is waiting to hear, and
 * replaces them as the {@link ReconnectPolicy} says. A master without a leader logs what the probes show. Owned by one
 * thread.
 *
 * <p>Followers also probe each other all the time. Ratis would open their connections only for an election, in which
 * the first TLS handshake of a process would be the longest step.
 */
public final class PeerConnections implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);

    /** Probing begins after this time, so that it adds nothing to an ordinary election. */
    private static final Duration PROBE_AFTER = Duration.ofSeconds(2);

    private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);

    private final RaftServer.Division division;
    private final ReconnectPolicy.Times times;
    private final ExecutorService threads;
    private final Map<RaftPeerId, Connection> connections = new LinkedHashMap<>();
    private long leaderKnownNanos;
    private long loggedNanos;

    /** The term in which this master followed a leader at the last check, or 0. */
    private long followedTerm;

    private long followsSinceNanos;

    private record Connection(PeerProbe probe, ReconnectPolicy policy) {}

    /**
     * Creates a watch whose clock starts at {@code nowNanos}. That clock should stand still while the process is
     * paused.
     */
    public PeerConnections(RaftServer.Division division, ReconnectPolicy.Times times, long nowNanos) {
        this.division = division;
        this.times = times;
        this.threads = Executors.newCachedThreadPool(DaemonThreads.named(division.getId() + "-reconnect"));
        this.leaderKnownNanos = nowNanos;
        this.loggedNanos = nowNanos;
    }

    /**
     * Probes and reconnects where that is due. Call it several times per second.
     *
     * @param allowance how much longer than usual an answer may take. A leader that replaces a slow connection loses
     *     the confirmations that are on their way, and must then give up its term.
     */
    public void check(RoleInfoProto role, Duration allowance, long nowNanos) {
        List<RaftPeer> others = others();
        connections.forEach((id, connection) -> {
            if (others.stream().noneMatch(peer -> peer.getId().equals(id))) {
                connection.probe().reset();
            }
        });
        connections.keySet().retainAll(others.stream().map(RaftPeer::getId).toList());
        if (division.getInfo().getLeaderId() != null || others.isEmpty()) {
            leaderKnownNanos = nowNanos;
            loggedNanos = nowNanos;
        }
        Duration leaderless = Duration.ofNanos(nowNanos - leaderKnownNanos);
        if (nowNanos - loggedNanos >= LOG_INTERVAL.toNanos()) {
            loggedNanos = nowNanos;
            explain(others, leaderless);
        }
        RaftPeerId leader = division.getInfo().getLeaderId();
        boolean follows = leader != null && role.hasFollowerInfo();
        long term = follows ? division.getInfo().getCurrentTerm() : 0;
        if (term != followedTerm) {
            followedTerm = term;
            followsSinceNanos = nowNanos;
        }
        for (RaftPeer peer : others) {
            if (follows && !peer.getId().equals(leader)) {
                keepOpen(peer.getId(), allowance, nowNanos);
            } else {
                check(peer.getId(), role, leaderless, allowance, nowNanos);
            }
        }
    }

    /** A dead connection would hold up the next election, so it is replaced as soon as that of a leader. */
    private void keepOpen(RaftPeerId peer, Duration allowance, long nowNanos) {
        Connection connection = connection(peer);
        PeerProbe probe = connection.probe();
        Duration waited = Duration.ofNanos(nowNanos - followsSinceNanos);
        Duration silence =
                Collections.min(List.of(waited, probe.silence().orElse(waited))).minus(allowance);
        if (connection.policy().isDue(silence, true, probe.hasFailed(), nowNanos)) {
            replace(peer, probe);
        } else {
            probe.poll();
        }
    }

    /** Returns the other members. A master that is not a member yet calls nobody. */
    private List<RaftPeer> others() {
        RaftConfiguration group = division.getRaftConf();
        return group.getPeer(division.getId()) == null
                ? List.of()
                : group.getAllPeers().stream()
                        .filter(peer -> !peer.getId().equals(division.getId()))
                        .toList();
    }

    private void check(RaftPeerId peer, RoleInfoProto role, Duration leaderless, Duration allowance, long nowNanos) {
        Connection connection = connection(peer);
        PeerProbe probe = connection.probe();
        Duration waited = role.hasLeaderInfo() ? followerSilence(role, peer) : leaderless;
        // The streams of a leader can be on a dead connection while a probe gets a new one.
        Duration silence = role.hasLeaderInfo()
                ? waited.minus(probe.hasFailed() ? Duration.ZERO : allowance)
                : Collections.min(List.of(waited, probe.silence().orElse(waited)));
        if (connection.policy().isDue(silence, role.hasLeaderInfo(), probe.hasFailed(), nowNanos)) {
            replace(peer, probe);
        } else if (waited.compareTo(PROBE_AFTER) >= 0) {
            probe.poll();
        } else {
            probe.reset();
        }
    }

    private void replace(RaftPeerId peer, PeerProbe probe) {
        LOG.debug("reconnecting master={} to={}, which {}", division.getId(), peer, probe.describe());
        probe.reconnect();
        // Closing the old connection can take seconds if its streams do not end.
        threads.execute(
                () -> division.getRaftServer().getServerRpc().handleException(peer, new IOException("silent"), true));
    }

    private Connection connection(RaftPeerId peer) {
        return connections.computeIfAbsent(
                peer, id -> new Connection(new PeerProbe(division, id, threads), new ReconnectPolicy(times)));
    }

    /** Ratis starts a term as if each follower had been silent for an election timeout, which can be very long. */
    private static Duration followerSilence(RoleInfoProto role, RaftPeerId peer) {
        return role.getLeaderInfo().getFollowerInfoList().stream()
                .filter(follower -> follower.getId().getId().equals(peer.toByteString()))
                .map(follower ->
                        Duration.ofMillis(Math.min(follower.getLastRpcElapsedTimeMs(), role.getRoleElapsedTimeMs())))
                .findFirst()
                .orElse(Duration.ZERO);
    }

    /** Returns the time in which enough masters for an election answer, if this master has no leader and they do. */
    public Optional<Duration> majorityRoundTrip() {
        if (division.getInfo().getLeaderId() != null || connections.isEmpty()) {
            return Optional.empty();
        }
        return connections.values().stream()
                .flatMap(connection -> connection.probe().roundTrip().stream())
                .sorted()
                .skip((connections.size() + 1) / 2 - 1L)
                .findFirst();
    }

    private void explain(List<RaftPeer> others, Duration leaderless) {
        String peers = others.stream()
                .map(peer -> RaftPeers.master(peer.getId()) + " at " + peer.getAddress() + " "
                        + connection(peer.getId()).probe().describe())
                .collect(Collectors.joining("; "));
        LOG.warn(
                "no leader for {} s master={} term={} lastIndex={} electionTimeout={}: {}",
                leaderless.toSeconds(),
                RaftPeers.master(division.getId()),
                division.getInfo().getCurrentTerm(),
                division.getRaftLog().getNextIndex() - 1,
                division.properties().maxRpcTimeout(),
                peers);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
