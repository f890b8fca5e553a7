package dev.jangada.master.ratis.workaround;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Calls one other master over the connection of Ratis, to learn whether it answers and how soon. Ratis tells neither.
 * The call is a pre-vote for a candidate that is not a member, which every master refuses without any effect.
 *
 * <p>One call at a time is under way, and it has no deadline. Guarded by this object's lock.
 */
final class PeerProbe {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** No master can have this id, because of the parentheses. */
    private static final RaftPeerId CANDIDATE = RaftPeerId.valueOf("(probe)");

    private final RaftServer.Division division;
    private final RaftPeerId peer;
    private final ExecutorService threads;
    private @Nullable Future<?> call;
    private long calls;
    private long calledNanos;
    /** When the first of the calls began that have been cancelled or are under way since the last result. */
    private long waitsSinceNanos;

    private boolean isWaiting;
    private OptionalLong answeredNanos = OptionalLong.empty();
    private @Nullable RequestVoteReplyProto answer;
    private @Nullable Throwable failure;
    private Duration lastRoundTrip = Duration.ZERO;
    private Duration roundTripBefore = Duration.ZERO;

    PeerProbe(RaftServer.Division division, RaftPeerId peer, ExecutorService threads) {
        this.division = division;
        this.peer = peer;
        this.threads = threads;
        this.calledNanos = System.nanoTime() - INTERVAL_NANOS;
    }

    /** Starts a call, unless one is under way or has just been made. */
    synchronized void poll() {
        if (call == null && System.nanoTime() - calledNanos >= INTERVAL_NANOS) {
            long number = ++calls;
            calledNanos = System.nanoTime();
            waitsSinceNanos = isWaiting ? waitsSinceNanos : calledNanos;
            isWaiting = true;
            call = threads.submit(() -> send(number));
        }
    }

    /** Cancels the call, and forgets all results. */
    synchronized void reset() {
        reconnect();
        isWaiting = false;
    }

    /** Like {@link #reset}, but the time for which the master has not answered goes on. */
    synchronized void reconnect() {
        if (call != null) {
            call.cancel(true);
        }
        calls++;
        call = null;
        answer = null;
        failure = null;
        answeredNanos = OptionalLong.empty();
        lastRoundTrip = Duration.ZERO;
        roundTripBefore = Duration.ZERO;
    }

    private void send(long number) {
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(CANDIDATE.toByteString())
                        .setReplyId(peer.toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                division.getMemberId().getGroupId())))
                .setPreVote(true)
                .build();
        try {
            ended(number, division.getRaftServer().getServerRpc().requestVote(request), null);
        } catch (IOException | RuntimeException e) {
            ended(number, null, e);
        }
    }

    private synchronized void ended(long number, @Nullable RequestVoteReplyProto reply, @Nullable Throwable error) {
        if (number != calls) {
            return;
        }
        call = null;
        isWaiting = false;
        answer = reply;
        failure = error;
        roundTripBefore = lastRoundTrip;
        lastRoundTrip = reply == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - calledNanos);
        if (reply != null) {
            answeredNanos = OptionalLong.of(System.nanoTime());
        }
    }

    /** Returns the time since the last answer, if there has been one. */
    synchronized Optional<Duration> silence() {
        return answeredNanos.isPresent()
                ? Optional.of(Duration.ofNanos(System.nanoTime() - answeredNanos.getAsLong()))
                : Optional.empty();
    }

    /** Returns whether the latest call has failed. It has not while it waits for a connection to open. */
    synchronized boolean hasFailed() {
        return call == null && failure != null;
    }

    /**
     * Returns the shorter of the last two round trips, or empty if the last call was not answered. One late answer may
     * only mark the end of a pause or a partition.
     */
    synchronized Optional<Duration> roundTrip() {
        return answer == null
                ? Optional.empty()
                : Optional.of(Collections.min(List.of(lastRoundTrip, roundTripBefore)));
    }

    /** Describes the master for the log, as a verb phrase. */
    synchronized String describe() {
        long waitedSeconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - waitsSinceNanos);
        if (isWaiting && waitedSeconds > 0) {
            return "has not answered for " + waitedSeconds + " s";
        }
        if (answer != null) {
            return "answers in " + lastRoundTrip.toMillis() + " ms, is in term " + answer.getTerm()
                    + " and has entries up to " + answer.getLastEntry().getIndex();
        }
        if (failure == null) {
            return "has not answered yet";
        }
        Status status = Status.fromThrowable(failure);
        Throwable cause = status.getCause();
        return "cannot be called (" + (cause == null ? status.getDescription() : cause.getMessage()) + ")";
    }
}
