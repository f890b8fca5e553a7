package dev.jangada.master.ratis.workaround;

import dev.jangada.master.ratis.config.EarlyElection.Testimony;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/** Shows the {@link LeaderWatch} the requests of the leader, the end of their stream, and the testimony of others. */
final class EvidenceFilter implements ServerInterceptor {
    private final LocalReplica replica;
    private final LeaderWatch watch;

    EvidenceFilter(LocalReplica replica, LeaderWatch watch) {
        this.replica = replica;
        this.watch = watch;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        var answering = new SimpleForwardingServerCall<>(call) {
            volatile Optional<Testimony> testimony = Optional.empty();

            // Ratis replies only to requests for its group.
            @Override
            @SuppressWarnings("unchecked")
            public void sendMessage(R message) {
                if (message instanceof RequestVoteReplyProto reply
                        && testimony.map(watch::told).orElse(false)) {
                    super.sendMessage((R) TestimonyCodec.agreeing(reply));
                } else {
                    super.sendMessage(message);
                }
            }
        };
        return new SimpleForwardingServerCallListener<>(next.startCall(answering, headers)) {
            @Override
            public void onMessage(Q message) {
                if (message instanceof RequestVoteRequestProto vote) {
                    answering.testimony = TestimonyCodec.of(vote);
                } else if (message instanceof AppendEntriesRequestProto append
                        && replica.followerOf(append).isPresent()) {
                    RaftPeerId leader =
                            RaftPeerId.valueOf(append.getServerRequest().getRequestorId());
                    watch.heard(new LeaderWatch.LeaderStream(call, leader, append.getLeaderTerm()));
                }
                super.onMessage(message);
            }

            @Override
            public void onHalfClose() {
                watch.ended(call);
                super.onHalfClose();
            }

            @Override
            public void onCancel() {
                watch.ended(call);
                super.onCancel();
            }
        };
    }
}
