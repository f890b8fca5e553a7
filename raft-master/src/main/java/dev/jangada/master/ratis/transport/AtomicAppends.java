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
 * <p>Ratis 3.3.0 checks an append under the replica's lock, but performs it after releasing the lock ({@code
 * RaftServerImpl.appendEntriesAsync}). That can lose a committed entry:
 *
 * <ol>
 *   <li>Leader m1 sends entry 10 to m2. The check passes, and m2 releases the lock.
 *   <li>m3, whose log ends at entry 9, asks for a vote. m2 grants it, because its own log still ends at 9.
 *   <li>m2 appends entry 10 and acknowledges it in the old term. m1 counts a majority and answers the client.
 *   <li>m3 becomes the leader and overwrites entry 10.
 * </ol>
 *
 * <p>This interceptor holds the lock for both steps. It takes the replica's lock before the log's, as a leader's
 * appends do. While the log's queue is full, the follower keeps the lock until there is room.
 *
 * <p>It does not lock a candidate or a leader, where Ratis waits for threads that need the same lock. The gap therefore
 * remains for the first request that such a master receives from a new leader.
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
