package dev.jangada.master.ratis.transport;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;

/**
 * Makes a follower's AppendEntries atomic with respect to voting.
 *
 * <p>Ratis checks an append under the replica's lock, but performs it without the lock. In between, the follower could
 * vote for a candidate that lacks the entries, and then acknowledge them. This interceptor holds the lock for both
 * steps. It does not lock a candidate or a leader, where Ratis waits for threads that need the same lock.
 */
final class AtomicAppends implements ServerInterceptor {
    private volatile RaftServer.@Nullable Division division;

    /** Starts guarding appends to {@code replica}. */
    void guard(RaftServer.Division replica) {
        division = replica;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q message) {
                RaftServer.Division replica = division;
                if (replica != null
                        && message instanceof AppendEntriesRequestProto append
                        && append.getEntriesCount() > 0) {
                    synchronized (replica) { // the lock that Ratis uses
                        if (replica.getInfo().isFollower()) {
                            super.onMessage(message);
                            return;
                        }
                    }
                }
                super.onMessage(message);
            }
        };
    }
}
