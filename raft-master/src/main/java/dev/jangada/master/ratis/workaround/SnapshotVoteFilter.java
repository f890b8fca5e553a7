package dev.jangada.master.ratis.workaround;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Refuses to vote between the installation of a snapshot and its loading. Ratis 3.3.0 deletes the log at once, but
 * compares a candidate's log with the previous snapshot until the new one is loaded:
 *
 * <ol>
 *   <li>m1 and m2 commit entry 50. m3 has only entry 20. The latest snapshot of m2 ends at entry 10.
 *   <li>m2 installs a snapshot that ends at entry 100, and deletes its log.
 *   <li>m3 asks for a vote. m2 compares entry 20 with entry 10, and grants it. Entry 50 is lost.
 * </ol>
 *
 * <p>It runs under the lock of {@link SerialRequests}.
 */
final class SnapshotVoteFilter implements ServerInterceptor {
    private final LocalReplica replica;

    SnapshotVoteFilter(LocalReplica replica) {
        this.replica = replica;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private Optional<RaftServer.Division> voter = Optional.empty();

            @Override
            public void onMessage(Q message) {
                if (message instanceof RequestVoteRequestProto vote) {
                    voter = replica.recipientOf(vote.getServerRequest());
                }
                super.onMessage(message);
            }

            @Override
            public void onHalfClose() {
                if (voter.filter(SnapshotVoteFilter::isLoading).isPresent()) {
                    call.close(Status.UNAVAILABLE.withDescription("this master is loading a snapshot"), new Metadata());
                } else {
                    super.onHalfClose();
                }
            }
        };
    }

    private static boolean isLoading(RaftServer.Division voter) {
        RaftLog log = voter.getRaftLog();
        if (log.getLastEntryTermIndex() != null) {
            return false;
        }
        SnapshotInfo loaded = voter.getStateMachine().getLatestSnapshot();
        return log.getSnapshotIndex() > (loaded == null ? RaftLog.INVALID_LOG_INDEX : loaded.getIndex());
    }
}
