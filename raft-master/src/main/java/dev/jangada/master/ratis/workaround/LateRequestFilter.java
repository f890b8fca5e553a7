package dev.jangada.master.ratis.workaround;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Keeps a delayed request from taking the replica back to an earlier list of members.
 *
 * <p>Ratis 3.3.0 forgets all configurations from the first index of an append on, even if it keeps their entries. It
 * also adopts the configuration in a snapshot request that it refuses or does not need. Either can give a term two
 * leaders:
 *
 * <ol>
 *   <li>A request from m1 to m2 is delayed. Meanwhile, the group changes from m1, m2 and m3 to m2, m4 and m5.
 *   <li>The request arrives, and m2 returns to the old members.
 *   <li>m3, which has missed the change, votes for m2. m5 votes for m4.
 * </ol>
 *
 * <p>It runs under the lock of {@link SerialRequests}.
 */
final class LateRequestFilter implements ServerInterceptor {
    private final LocalReplica replica;

    LateRequestFilter(LocalReplica replica) {
        this.replica = replica;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return Listeners.rewriting(next.startCall(call, headers), message -> {
            if (message instanceof AppendEntriesRequestProto append) {
                return harmless(append);
            }
            return message instanceof InstallSnapshotRequestProto snapshot ? harmless(snapshot) : message;
        });
    }

    /**
     * Turns a repeated append that ends before the current configuration into a heartbeat. The leader needs no
     * confirmation of it, because it has later entries to send.
     */
    private AppendEntriesRequestProto harmless(AppendEntriesRequestProto append) {
        if (append.getEntriesCount() == 0) {
            return append;
        }
        TermIndex last = LocalReplica.lastEntry(append);
        return replica.followerOf(append)
                .filter(follower -> last.getIndex() < follower.getRaftConf().getLogEntryIndex())
                .filter(follower -> last.getIndex() > follower.getRaftLog().getLastCommittedIndex())
                .filter(follower -> LocalReplica.has(follower.getRaftLog(), last))
                .map(follower -> append.toBuilder()
                        .clearEntries()
                        .setPreviousLog(last.toProto())
                        .build())
                .orElse(append);
    }

    /** Removes the configuration from a request of an ended term, or if the log has gone beyond the request. */
    private InstallSnapshotRequestProto harmless(InstallSnapshotRequestProto snapshot) {
        return replica.recipientOf(snapshot.getServerRequest())
                .filter(follower ->
                        snapshot.getLeaderTerm() < follower.getInfo().getCurrentTerm()
                                || isOvertaken(follower, snapshot))
                .map(follower -> snapshot.toBuilder()
                        .clearLastRaftConfigurationLogEntryProto()
                        .build())
                .orElse(snapshot);
    }

    private static boolean isOvertaken(RaftServer.Division follower, InstallSnapshotRequestProto snapshot) {
        RaftLog log = follower.getRaftLog();
        TermIndex end = TermIndex.valueOf(snapshot.getSnapshotChunk().getTermIndex());
        boolean hasContent = log.getLastCommittedIndex() >= end.getIndex() || LocalReplica.has(log, end);
        return hasContent
                && snapshot.getLastRaftConfigurationLogEntryProto().getIndex()
                        < follower.getRaftConf().getLogEntryIndex();
    }
}
