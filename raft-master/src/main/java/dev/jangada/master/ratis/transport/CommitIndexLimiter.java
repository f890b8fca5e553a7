package dev.jangada.master.ratis.transport;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Limits the commit index of an AppendEntries request to the entries that the request verifies.
 *
 * <p>A follower may commit only entries known to match the leader's log: the request's previous entry and the entries
 * that it carries. If a request has no previous entry, Ratis commits one entry too many; for a heartbeat, that is the
 * first entry of the log. A former leader with a conflicting first entry would then keep it permanently.
 */
final class CommitIndexLimiter implements ServerInterceptor {
    private static final long NOTHING = -1;

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            @SuppressWarnings("unchecked") // the copy has the same class as the original
            public void onMessage(Q message) {
                super.onMessage(message instanceof AppendEntriesRequestProto append ? (Q) bounded(append) : message);
            }
        };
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
