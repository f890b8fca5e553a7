package dev.jangada.master.ratis.workaround;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Limits the commit index of an AppendEntries request to the entries that the request verifies.
 *
 * <p>A follower may commit only entries known to match the leader's log: the request's previous entry and the entries
 * that it carries. If a request has no previous entry, Ratis 3.3.0 commits one entry too many ({@code
 * ServerImplUtils.effectiveCommitIndex}). That can disable a follower in a new cluster:
 *
 * <ol>
 *   <li>m1 is elected and writes entry 0, but reaches nobody.
 *   <li>m2 is elected and commits a different entry 0 with m3.
 *   <li>m2 sends m1 a heartbeat without a previous entry. m1 marks its own entry 0 as committed.
 *   <li>m1 can no longer replace that entry, and rejects every append. It still votes and answers heartbeats, so it
 *       looks healthy.
 *   <li>When m3 stops, the cluster commits nothing.
 * </ol>
 *
 * <p>{@code UnverifiedCommitIT} plays this case. Delete this class when Ratis passes that test without it.
 */
final class CommitIndexLimiter implements ServerInterceptor {
    private static final long NOTHING = -1;

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return Listeners.rewriting(
                next.startCall(call, headers),
                message -> message instanceof AppendEntriesRequestProto append ? bounded(append) : message);
    }

    /** Returns the request with its commit index limited to the last entry that it verifies. */
    static AppendEntriesRequestProto bounded(AppendEntriesRequestProto request) {
        if (request.hasPreviousLog()) {
            return request;
        }
        int entries = request.getEntriesCount();
        long vouched = entries == 0 ? NOTHING : request.getEntries(entries - 1).getIndex();
        return request.getLeaderCommit() <= vouched
                ? request
                : request.toBuilder().setLeaderCommit(vouched).build();
    }
}
