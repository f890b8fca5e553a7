package dev.jangada.master.ratis;

import dev.jangada.master.ratis.config.RaftPeers;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MemberIds;
import dev.jangada.master.replication.NotLeadingException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JavaUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds and removes members of the Raft group, one at a time, on the leader. A change is rejected if the configuration
 * has changed since it was requested. Thread-safe.
 */
final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    /** A new master may have to fetch a large snapshot. Ratis gives up much earlier on one that makes no progress. */
    private static final long TIMEOUT_MILLIS = 600_000;

    /** A healthy follower responds several times per second. */
    private static final long SILENT_MILLIS = 1_500;

    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClientId client;
    private final AtomicLong callIds;

    /** Runs the continuations of Ratis replies, which may arrive under Ratis locks. */
    private final Executor executor;

    Membership(
            RaftServer server, RaftServer.Division division, ClientId client, AtomicLong callIds, Executor executor) {
        this.server = server;
        this.division = division;
        this.client = client;
        this.callIds = callIds;
        this.executor = executor;
    }

    /** Completes once the new master has caught up and is a member. */
    CompletableFuture<Void> add(MasterAddress master, String memberId) {
        List<RaftPeer> current = current();
        if (RaftPeers.member(current, master.id()).isPresent()) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("master '" + master.id() + "' is already in this cluster"));
        }
        List<RaftPeer> next = new ArrayList<>(current);
        next.add(RaftPeers.peer(master, memberId));
        return change(current, next);
    }

    /** Completes once the master is no longer a member. Its process then exits on its own. */
    CompletableFuture<Void> remove(String id) {
        List<RaftPeer> current = current();
        List<RaftPeer> next = current.stream()
                .filter(peer -> !RaftPeers.master(peer.getId()).equals(id))
                .toList();
        if (next.size() == current.size()) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("there is no master '" + id + "' in this cluster"));
        }
        if (next.isEmpty()) {
            return CompletableFuture.failedFuture(new IllegalArgumentException(
                    "master '" + id + "' is the last master of this cluster and cannot be removed"));
        }
        return change(current, next);
    }

    /** Returns the members that responded recently, including the leader. Returns an empty list on a follower. */
    List<String> responding() {
        RoleInfoProto role = division.getInfo().getRoleInfoProto();
        if (!role.hasLeaderInfo()) {
            return List.of();
        }
        List<String> members =
                current().stream().map(peer -> peer.getId().toString()).toList();
        List<String> responding = new ArrayList<>(List.of(RaftPeers.master(division.getId())));
        role.getLeaderInfo().getFollowerInfoList().stream()
                .filter(follower -> follower.getLastRpcElapsedTimeMs() < SILENT_MILLIS)
                .map(follower -> follower.getId().getId().toStringUtf8())
                .filter(members::contains)
                .map(MemberIds::master)
                .forEach(responding::add);
        return responding;
    }

    private List<RaftPeer> current() {
        return List.copyOf(division.getRaftConf().getCurrentPeers());
    }

    /**
     * Replaces the members, provided that they are still {@code current}. A request lists all members, so without the
     * comparison:
     *
     * <ol>
     *   <li>A request to add m4 is built from m1, m2 and m3.
     *   <li>The removal of m3 completes.
     *   <li>The request sets the members to m1, m2, m3 and m4, which brings m3 back.
     * </ol>
     */
    private CompletableFuture<Void> change(List<RaftPeer> current, List<RaftPeer> next) {
        SetConfigurationRequest request = new SetConfigurationRequest(
                client,
                division.getId(),
                division.getMemberId().getGroupId(),
                callIds.incrementAndGet(),
                SetConfigurationRequest.Arguments.newBuilder()
                        .setServersInCurrentConf(current)
                        .setServersInNewConf(next)
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .build());
        try {
            return server.setConfigurationAsync(request)
                    .orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .handleAsync(
                            (reply, failure) -> {
                                if (failure != null || !reply.isSuccess()) {
                                    throw new CompletionException(
                                            explain(failure != null ? failure : reply.getException()));
                                }
                                return null;
                            },
                            executor);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(explain(e));
        }
    }

    /** Converts a failure of Ratis to a message for the operator. */
    private NotLeadingException explain(Throwable failure) {
        LOG.warn("Raft did not change the members master={} reason={}", division.getId(), failure.toString());
        Throwable cause = JavaUtils.unwrapCompletionException(failure);
        if (cause instanceof ReconfigurationTimeoutException || cause instanceof TimeoutException) {
            return new NotLeadingException(
                    "a master did not catch up in time (check that it runs, and that the leader can reach"
                            + " its Raft port)");
        }
        if (cause instanceof ReconfigurationInProgressException || cause instanceof SetConfigurationException) {
            return new NotLeadingException("another membership change came first");
        }
        return new NotLeadingException("the leader changed or stopped in the meantime");
    }
}
