package dev.jangada.master.ratis.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.master.ratis.TestGroup;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a single follower, with the test playing the other masters. */
class UnverifiedCommitIT {
    private static final String SELF = "m3";
    private static final long NONE = -1;

    private static AppendEntriesReplyProto send(TestGroup group, AppendEntriesRequestProto request) throws Exception {
        ManagedChannel channel = NettyChannelBuilder.forTarget(
                        group.address(SELF).raftAddress())
                .usePlaintext()
                .build();
        try {
            CompletableFuture<AppendEntriesReplyProto> answer = new CompletableFuture<>();
            StreamObserver<AppendEntriesRequestProto> stream = RaftServerProtocolServiceGrpc.newStub(channel)
                    .appendEntries(new StreamObserver<>() {
                        @Override
                        public void onNext(AppendEntriesReplyProto reply) {
                            answer.complete(reply);
                        }

                        @Override
                        public void onError(Throwable cause) {
                            answer.completeExceptionally(cause);
                        }

                        @Override
                        public void onCompleted() {
                            answer.completeExceptionally(new AssertionError("no answer"));
                        }
                    });
            stream.onNext(request);
            return answer.get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            channel.shutdownNow();
        }
    }

    private static AppendEntriesRequestProto.Builder from(TestGroup group, String leader, long term, long commit) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(RaftPeers.id(leader).toByteString())
                        .setReplyId(RaftPeers.id(SELF).toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftPeers.groupId(group.clusterId, 0))))
                .setLeaderTerm(term)
                .setLeaderCommit(commit);
    }

    private static LogEntryProto first(long term) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(0)
                .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(0))
                .build();
    }

    /**
     * The follower gets the first entry of a leader that is deposed immediately. The next leader commits a different
     * first entry, and sends a heartbeat before it sends that entry.
     */
    @Test
    void aHeartbeatThatNamesNoEntryCommitsNone(@TempDir Path base) throws Exception {
        try (TestGroup group = new TestGroup(base, 3, RaftTuning.cluster())) {
            group.start(SELF, StartMode.BOOTSTRAP);
            AppendEntriesReplyProto lost =
                    send(group, from(group, "m1", 1, NONE).addEntries(first(1)).build());
            assertThat(lost.getResult()).isEqualTo(AppendResult.SUCCESS);

            AppendEntriesReplyProto heard = send(group, from(group, "m2", 2, 7).build());
            assertThat(heard.getResult()).isEqualTo(AppendResult.SUCCESS);
            assertThat(heard.getFollowerCommit()).isEqualTo(NONE);

            AppendEntriesReplyProto taken =
                    send(group, from(group, "m2", 2, 7).addEntries(first(2)).build());
            assertThat(taken.getResult()).isEqualTo(AppendResult.SUCCESS);
            assertThat(taken.getFollowerCommit()).isZero();
        }
    }
}
