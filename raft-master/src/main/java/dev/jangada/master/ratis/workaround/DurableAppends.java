package dev.jangada.master.ratis.workaround;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Confirms a repeated append only when its entries are on the disk. Ratis 3.3.0 confirms it as soon as they are in
 * memory:
 *
 * <ol>
 *   <li>The disk of m2 is slow. Its connection to leader m1 breaks, and m1 sends entry 10 again.
 *   <li>m2 has that entry in memory, and confirms it. m1 commits it and answers the client.
 *   <li>The power of m2 fails before the write, and m1 is cut off. m2 and m3 elect a leader without the entry.
 * </ol>
 *
 * <p>The log's flush index tells what is on the disk, except while a truncation waits in the log's queue. It then still
 * counts the replaced entries. The truncation is done once Ratis has confirmed a later write.
 *
 * <p>Requests arrive under the lock of {@link SerialRequests}. Replies are sent by any thread.
 */
final class DurableAppends implements ServerInterceptor {
    private static final Executor SOON = CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS, Runnable::run);

    private final LocalReplica replica;

    /** Appends are numbered in the order of their arrival, which is that of the log's queue. */
    private final AtomicLong received = new AtomicLong();

    private final AtomicLong lastTruncating = new AtomicLong();
    private final AtomicLong lastWritten = new AtomicLong();

    DurableAppends(LocalReplica replica) {
        this.replica = replica;
    }

    /**
     * An append that has not been answered.
     *
     * @param truncating the number of the latest append up to this one that has replaced entries
     */
    private record Append(RaftLog log, long number, long truncating, boolean isRepeated) {}

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Replies<Q, R> replies = new Replies<>(call);
        return new SimpleForwardingServerCallListener<>(next.startCall(replies, headers)) {
            @Override
            public void onMessage(Q message) {
                if (message instanceof AppendEntriesRequestProto append && append.getEntriesCount() > 0) {
                    replica.followerOf(append)
                            .ifPresent(follower -> replies.unanswered.put(
                                    append.getServerRequest().getCallId(), classify(follower.getRaftLog(), append)));
                }
                super.onMessage(message);
            }
        };
    }

    private Append classify(RaftLog log, AppendEntriesRequestProto append) {
        long number = received.incrementAndGet();
        boolean isRepeated = LocalReplica.has(log, LocalReplica.lastEntry(append));
        if (!isRepeated
                && append.getEntriesList().stream()
                        .anyMatch(entry -> LocalReplica.conflicts(log, TermIndex.valueOf(entry)))) {
            lastTruncating.set(number);
        }
        return new Append(log, number, lastTruncating.get(), isRepeated);
    }

    /** The replies of one stream. The lock of this object orders the calls to gRPC. */
    private final class Replies<Q, R> extends SimpleForwardingServerCall<Q, R> {
        /** The appends by their call ids. A leader has a limited number of them outstanding. */
        final Map<Long, Append> unanswered = new ConcurrentHashMap<>();

        private boolean isClosed;

        Replies(ServerCall<Q, R> call) {
            super(call);
        }

        @Override
        public void sendMessage(R message) {
            if (message instanceof AppendEntriesReplyProto reply && !reply.getIsHearbeat()) {
                Append append = unanswered.remove(reply.getServerReply().getCallId());
                if (append != null && reply.getResult() == AppendResult.SUCCESS) {
                    if (append.isRepeated()) {
                        sendWhenDurable(message, append, reply.getMatchIndex());
                        return;
                    }
                    lastWritten.accumulateAndGet(append.number(), Math::max);
                }
            }
            synchronized (this) {
                super.sendMessage(message);
            }
        }

        /** Ratis offers no way to wait for the disk, so this polls until the stream ends. */
        private synchronized void sendWhenDurable(R message, Append append, long index) {
            if (isClosed || isCancelled()) {
                return;
            }
            if (lastWritten.get() >= append.truncating() && append.log().getFlushIndex() >= index) {
                super.sendMessage(message);
            } else {
                SOON.execute(() -> sendWhenDurable(message, append, index));
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            isClosed = true;
            super.close(status, trailers);
        }
    }
}
