package dev.jangada.master.ratis.workaround;

import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Lets the replica handle one request of another master at a time, in every role, as the Raft paper assumes.
 *
 * <p>Ratis 3.3.0 checks an append under the replica's lock, but performs it after releasing the lock ({@code
 * RaftServerImpl.appendEntriesAsync}). In between, a candidate or a leader waits for its own threads to end, which can
 * take an election timeout. That can lose a committed entry:
 *
 * <ol>
 *   <li>Leader m1 sends entry 10 to m2. The check passes, and m2 releases the lock.
 *   <li>m3, whose log ends at entry 9, asks for a vote. m2 grants it, because its own log still ends at 9.
 *   <li>m2 appends entry 10 and acknowledges it in the old term. m1 counts a majority and answers the client.
 *   <li>m3 becomes the leader and overwrites entry 10.
 * </ol>
 *
 * <p>In the same interval, a later leader could commit an entry that the waiting append then overwrites. The lock
 * therefore also covers heartbeats, snapshots and requests to start an election. It does not cover the write to the
 * disk.
 *
 * <p>The threads of Ratis never take this lock, so its holder may wait for them. A pre-vote changes nothing, and does
 * not take it. The election thread of another master may be waiting for that answer.
 */
final class SerialRequests implements ServerInterceptor {
    /** It is fair, so that a stream of appends cannot hold up a vote. */
    private final Lock lock = new ReentrantLock(true);

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            // gRPC passes the only request of a call to Ratis when the caller has closed its side.
            private boolean actsAtHalfClose;

            @Override
            public void onMessage(Q message) {
                actsAtHalfClose = (message instanceof RequestVoteRequestProto vote && !vote.getPreVote())
                        || message instanceof StartLeaderElectionRequestProto;
                run(
                        message instanceof AppendEntriesRequestProto || message instanceof InstallSnapshotRequestProto,
                        () -> super.onMessage(message));
            }

            @Override
            public void onHalfClose() {
                run(actsAtHalfClose, super::onHalfClose);
            }
        };
    }

    private void run(boolean changesReplica, Runnable handler) {
        if (changesReplica) {
            runAlone(handler);
        } else {
            handler.run();
        }
    }

    /** Runs {@code handler} while no request is being handled. */
    void runAlone(Runnable handler) {
        lock.lock();
        try {
            handler.run();
        } finally {
            lock.unlock();
        }
    }
}
