package dev.jangada.master.ratis.workaround;

import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Prepares the log for the installation of a snapshot. Ratis 3.3.0 assumes that the log ends before the snapshot does,
 * and that no write is waiting. It keeps a longer log, even one that contradicts the snapshot:
 *
 * <ol>
 *   <li>Leader m1 is cut off, and appends the entries 10 to 120. The next leader commits other entries up to 100.
 *   <li>m1 installs the snapshot at entry 100. Later appends replace only the entries from 101 on.
 *   <li>m1 is elected again. It sends its own entries 10 to 100 to a follower that lags, which applies them.
 * </ol>
 *
 * <p>If the log agrees with a delayed snapshot, Ratis instead moves its writer back, and the next write fails. This
 * filter follows section 7 of the Raft paper: a log that has the snapshot's last entry is kept, and any other log is
 * discarded.
 *
 * <p>It runs under the lock of {@link SerialRequests}.
 */
final class OverlappingSnapshots implements ServerInterceptor {
    private static final long POLL_NANOS = 2_000_000;

    private final LocalReplica replica;

    OverlappingSnapshots(LocalReplica replica) {
        this.replica = replica;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        // After a refusal, the leader sends a heartbeat, and then the snapshot again.
        return Listeners.refusing(
                call,
                next.startCall(call, headers),
                message -> message instanceof InstallSnapshotRequestProto request && !mayInstall(request, call)
                        ? Optional.of(Status.UNAVAILABLE.withDescription("not ready for a snapshot"))
                        : Optional.empty());
    }

    private boolean mayInstall(InstallSnapshotRequestProto request, ServerCall<?, ?> call) {
        RaftServer.Division follower = replica.recipientOf(request.getServerRequest())
                .filter(recipient ->
                        request.getLeaderTerm() >= recipient.getInfo().getCurrentTerm())
                .orElse(null);
        if (follower == null) {
            return true; // Ratis refuses the request.
        }
        if (follower.getInfo().isLeader()) {
            return false; // It could append to its log while that is prepared.
        }
        if (!request.getSnapshotChunk().getDone()) {
            return true;
        }
        RaftLog log = follower.getRaftLog();
        TermIndex end = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
        // An installation drops the writer's queue. While a truncation waits there, the flush index is too high.
        while (log.getFlushIndex() != log.getNextIndex() - 1) {
            if (call.isCancelled() || !follower.getInfo().isAlive()) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        if (LocalReplica.has(log, end)) {
            // A snapshot has only committed entries. Ratis skips one that does not go beyond its commit index.
            log.updateCommitIndex(end.getIndex(), request.getLeaderTerm(), false);
            return log.getLastCommittedIndex() >= end.getIndex();
        }
        if (LocalReplica.conflicts(log, end) && log.getLastCommittedIndex() < end.getIndex()) {
            if (request.getLeaderTerm() > follower.getInfo().getCurrentTerm()) {
                return false; // Only the leader that this master follows may remove its entries.
            }
            log.truncate(end.getIndex()).join(); // Ratis discards the entries before it.
        }
        return true;
    }
}
