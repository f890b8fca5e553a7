package dev.jangada.master.ratis.workaround;

import dev.jangada.master.ratis.config.RaftPeers;
import dev.jangada.master.replication.FatalErrorHandler;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Ends the master if a leader has another entry where this master has committed one. Raft rules that out, so a defect
 * or a disk has lost an acknowledged entry. Ratis would refuse that leader's entries and keep running with its own
 * state.
 *
 * <p>It runs under the lock of {@link SerialRequests}.
 */
final class ContradictionCheck implements ServerInterceptor {
    private final LocalReplica replica;
    private final FatalErrorHandler fatal;

    ContradictionCheck(LocalReplica replica, FatalErrorHandler fatal) {
        this.replica = replica;
        this.fatal = fatal;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q message) {
                Optional<String> problem = message instanceof AppendEntriesRequestProto append
                        ? replica.followerOf(append).flatMap(follower -> contradiction(follower, append))
                        : Optional.empty();
                if (problem.isPresent()) {
                    fatal.end(FatalErrorHandler.INVARIANT_BROKEN, problem.get(), null);
                } else {
                    super.onMessage(message);
                }
            }
        };
    }

    private static Optional<String> contradiction(RaftServer.Division follower, AppendEntriesRequestProto append) {
        RaftLog log = follower.getRaftLog();
        long committed = log.getLastCommittedIndex();
        // The log may still have entries of an ended term that an installed snapshot has replaced.
        long snapshot = log.getSnapshotIndex();
        Stream<TermIndex> previous =
                append.hasPreviousLog() ? Stream.of(TermIndex.valueOf(append.getPreviousLog())) : Stream.empty();
        return Stream.concat(previous, append.getEntriesList().stream().map(TermIndex::valueOf))
                .takeWhile(entry -> entry.getIndex() <= committed)
                .filter(entry -> entry.getIndex() > snapshot && LocalReplica.conflicts(log, entry))
                .findFirst()
                .map(entry -> "master " + RaftPeers.master(follower.getId()) + " has committed log entry "
                        + entry.getIndex() + ", but the leader of term " + append.getLeaderTerm()
                        + " has another entry there, so the cluster has lost an acknowledged change: keep this"
                        + " master's directory and report the problem, check the recent jobs, and replace this master"
                        + " with 'jangada masters replace'");
    }
}
