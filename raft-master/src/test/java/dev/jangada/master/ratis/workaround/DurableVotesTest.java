package dev.jangada.master.ratis.workaround;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurableVotesTest {
    private static class NoCall<Q, R> extends ServerCall<Q, R> {
        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(R message) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<Q, R> getMethodDescriptor() {
            throw new UnsupportedOperationException();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, true, sync send", "false, false, send", "true, true, send"})
    void grantedVoteIsSyncedBeforeItIsSent(boolean isPreVote, boolean isGranted, String expected) {
        List<String> steps = new ArrayList<>();
        ServerCall<Object, Object> network = new NoCall<>() {
            @Override
            public void sendMessage(Object message) {
                steps.add("send");
            }
        };
        new DurableVotes(() -> steps.add("sync"))
                .interceptCall(network, new Metadata(), (call, headers) -> new ServerCall.Listener<Object>() {
                    @Override
                    public void onMessage(Object request) {
                        call.sendMessage(RequestVoteReplyProto.newBuilder()
                                .setServerReply(RaftRpcReplyProto.newBuilder().setSuccess(isGranted))
                                .build());
                    }
                })
                .onMessage(RequestVoteRequestProto.newBuilder()
                        .setPreVote(isPreVote)
                        .build());
        assertThat(String.join(" ", steps)).isEqualTo(expected);
    }
}
