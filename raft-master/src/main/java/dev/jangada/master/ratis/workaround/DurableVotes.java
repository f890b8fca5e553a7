package dev.jangada.master.ratis.workaround;

import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Makes a vote durable before it is sent. Ratis 3.3.0 renames the file with the vote, but does not sync its directory:
 *
 * <ol>
 *   <li>m2 votes for m1 in term 5, and m1 becomes the leader.
 *   <li>The power of m2 fails, and the rename is lost.
 *   <li>m2 restarts and votes for m3 in term 5, which now has two leaders.
 * </ol>
 */
final class DurableVotes implements ServerInterceptor {
    private final Runnable syncVote;

    DurableVotes(Runnable syncVote) {
        this.syncVote = syncVote;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        var syncing = new SimpleForwardingServerCall<>(call) {
            volatile boolean isPreVote;

            @Override
            public void sendMessage(R message) {
                if (!isPreVote
                        && message instanceof RequestVoteReplyProto vote
                        && vote.getServerReply().getSuccess()) {
                    syncVote.run();
                }
                super.sendMessage(message);
            }
        };
        return new SimpleForwardingServerCallListener<>(next.startCall(syncing, headers)) {
            @Override
            public void onMessage(Q message) {
                syncing.isPreVote = message instanceof RequestVoteRequestProto request && request.getPreVote();
                super.onMessage(message);
            }
        };
    }
}
