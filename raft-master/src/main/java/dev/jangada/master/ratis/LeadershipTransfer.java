package dev.jangada.master.ratis;

import dev.jangada.master.ratis.config.RaftPeers;
import dev.jangada.master.replication.NotElectedException;
import dev.jangada.master.replication.NotLeadingException;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Transfers leadership to a given master, or to the follower that responded most recently. Thread-safe. */
final class LeadershipTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Ratis times a transfer by another clock, which counts whole milliseconds. */
    private static final long TIMER_SLACK_MILLIS = 10;

    /** A follower that has been silent for this long is not chosen as the successor. */
    private static final Duration SILENCE = Duration.ofSeconds(1);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClientId client;
    private final AtomicLong callIds;

    /**
     * Runs the continuations of Ratis replies. Ratis may reply under the replica's lock when this master is re-elected,
     * and starting another transfer from that thread would deadlock.
     */
    private final Executor executor;

    /** Gives the current length of a timeout, from its usual length. */
    private final UnaryOperator<Duration> scaled;

    private final LongSupplier nanoClock;

    LeadershipTransfer(
            RaftServer server,
            RaftServer.Division division,
            ClientId client,
            AtomicLong callIds,
            Executor executor,
            UnaryOperator<Duration> scaled,
            LongSupplier nanoClock) {
        this.server = server;
        this.division = division;
        this.client = client;
        this.callIds = callIds;
        this.executor = executor;
        this.scaled = scaled;
        this.nanoClock = nanoClock;
    }

    /** Returns the time within which a transfer succeeds or fails. */
    long timeoutMillis() {
        return scaled.apply(TIMEOUT).toMillis();
    }

    /**
     * Transfers leadership to {@code to}, or to any responsive follower if it is empty. Completes with the new leader's
     * id.
     */
    CompletableFuture<String> transfer(String to) {
        RoleInfoProto role = division.getInfo().getRoleInfoProto();
        if (!role.hasLeaderInfo()) {
            return CompletableFuture.failedFuture(new NotLeadingException("master " + RaftPeers.master(division.getId())
                    + " is not the leader and cannot transfer leadership"));
        }
        List<RaftPeerId> candidates = to.isEmpty()
                ? byFreshness(role)
                : RaftPeers.member(division.getRaftConf().getCurrentPeers(), to).stream()
                        .toList();
        if (candidates.isEmpty()) {
            return CompletableFuture.failedFuture(
                    to.isEmpty()
                            ? new IllegalStateException("no other master is responding, so none can take over")
                            : new IllegalArgumentException("there is no master '" + to + "' in this cluster"));
        }
        return tryEach(candidates, 0);
    }

    private List<RaftPeerId> byFreshness(RoleInfoProto role) {
        return role.getLeaderInfo().getFollowerInfoList().stream()
                .filter(follower -> follower.getLastRpcElapsedTimeMs()
                        < scaled.apply(SILENCE).toMillis())
                .sorted(Comparator.comparingLong(ServerRpcProto::getLastRpcElapsedTimeMs))
                .map(follower -> RaftPeerId.valueOf(follower.getId().getId()))
                .toList();
    }

    private CompletableFuture<String> tryEach(List<RaftPeerId> candidates, int next) {
        RaftPeerId candidate = candidates.get(next);
        CompletableFuture<String> attempt =
                sendFor(candidate, timeoutMillis()).handle((reply, failure) -> outcome(candidate, reply, failure));
        return next + 1 == candidates.size()
                ? attempt
                : attempt.exceptionallyCompose(failure -> tryEach(candidates, next + 1));
    }

    /** Returns the new leader's id, or throws with a message for the operator. Ratis gives its reason only as text. */
    private static String outcome(RaftPeerId candidate, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
        String master = RaftPeers.master(candidate);
        if (reply != null && reply.isSuccess()) {
            return master;
        }
        String reason = String.valueOf(reply != null ? reply.getException() : failure);
        LOG.info("leadership was not transferred to={} reason={}", candidate, reason);
        String message;
        if (reason.contains("TIMED_OUT") || reason.contains("TimeoutException")) {
            message = "master " + master + " did not take over in time, so it may be slow, stopped or behind";
        } else if (reason.contains("reconfiguration in progress") || reason.contains(": a previous ")) {
            message = "a membership change or another transfer is in progress";
        } else {
            throw new CompletionException(new NotElectedException(master));
        }
        throw new CompletionException(new NotLeadingException(message));
    }

    /** Steps down without naming a successor. Does not wait. */
    void stepDown() {
        var unused = send(null, timeoutMillis()).whenComplete((reply, failure) -> {
            if (failure != null || !reply.isSuccess()) {
                LOG.info(
                        "stepping down failed master={} reason={}",
                        division.getId(),
                        failure != null ? failure.toString() : reply.getException());
            }
        });
    }

    /** Transfers leadership before this master stops, and waits at most {@code millis} for the result. */
    void handOver(long millis) {
        try {
            String leader = transfer("").get(millis, TimeUnit.MILLISECONDS);
            LOG.info("leadership handed over before stopping master={} leader={}", division.getId(), leader);
        } catch (ExecutionException | TimeoutException e) {
            LOG.info("stopping without handing over leadership master={} reason={}", division.getId(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Gives a transfer its whole time. Ratis 3.3.0 does not cancel the timer of a transfer that has ended, and that
     * timer then ends the next one.
     */
    private CompletableFuture<RaftClientReply> sendFor(RaftPeerId newLeader, long millis) {
        long start = nanoClock.getAsLong();
        return send(newLeader, millis).thenCompose(reply -> {
            long left = millis - TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - start);
            return left > TIMER_SLACK_MILLIS
                            && String.valueOf(reply.getException()).contains("TIMED_OUT")
                    ? sendFor(newLeader, left)
                    : CompletableFuture.completedFuture(reply);
        });
    }

    private CompletableFuture<RaftClientReply> send(@Nullable RaftPeerId newLeader, long millis) {
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                client,
                division.getId(),
                division.getMemberId().getGroupId(),
                callIds.incrementAndGet(),
                newLeader,
                millis);
        try {
            return server.transferLeadershipAsync(request)
                    .orTimeout(2 * timeoutMillis(), TimeUnit.MILLISECONDS)
                    .whenCompleteAsync((reply, failure) -> {}, executor);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
