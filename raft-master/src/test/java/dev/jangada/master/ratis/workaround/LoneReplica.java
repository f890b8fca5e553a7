package dev.jangada.master.ratis.workaround;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.SnapshotCodec;
import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.RaftPeers;
import dev.jangada.master.ratis.config.RaftTuning;
import dev.jangada.master.ratis.config.StartMode;
import dev.jangada.protocol.HostPort;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.ProtoUtils;

/** The real replica m3 of a group of three. The test plays the other two masters, which answer no request. */
final class LoneReplica implements AutoCloseable {
    static final long NONE = -1;

    private static final String SELF = "m3";

    final TestGroup group;
    private final List<ServerSocket> silentPeers = new ArrayList<>();
    private final ManagedChannel channel;
    private final RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub stub;
    private long callId;

    LoneReplica(Path base, RaftTuning tuning) throws Exception {
        group = new TestGroup(base, 3, tuning);
        for (String peer : List.of("m1", "m2")) {
            int port = HostPort.parse(group.address(peer).raftAddress()).port();
            silentPeers.add(new ServerSocket(port, 50, InetAddress.getLoopbackAddress()));
        }
        group.start(SELF, StartMode.BOOTSTRAP);
        channel = NettyChannelBuilder.forTarget(group.address(SELF).raftAddress())
                .usePlaintext()
                .build();
        stub = RaftServerProtocolServiceGrpc.newStub(channel);
    }

    RaftServer.Division division() {
        return group.node(SELF).division();
    }

    RaftRpcRequestProto.Builder header(String sender) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeers.id(sender).toByteString())
                .setReplyId(RaftPeers.id(SELF).toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftPeers.groupId(group.clusterId, 0)))
                .setCallId(++callId);
    }

    /** Returns a heartbeat that names no entry. */
    AppendEntriesRequestProto.Builder from(String leader, long term, long commit) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header(leader))
                .setLeaderTerm(term)
                .setLeaderCommit(commit);
    }

    static TermIndexProto position(long term, long index) {
        return TermIndex.valueOf(term, index).toProto();
    }

    /** Returns an entry that does not change the state. */
    static LogEntryProto entry(long term, long index) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(0))
                .build();
    }

    /** Returns an entry that makes some of the three masters the members. */
    LogEntryProto members(long term, long index, String... masters) {
        RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
        for (String master : masters) {
            members.addPeers(RaftPeer.newBuilder()
                    .setId(RaftPeers.id(master))
                    .setAddress(group.address(master).raftAddress())
                    .build()
                    .getRaftPeerProto());
        }
        return entry(term, index).toBuilder().setConfigurationEntry(members).build();
    }

    /** Sends a request on a stream of its own, as a leader does after it has reconnected. */
    CompletableFuture<AppendEntriesReplyProto> send(AppendEntriesRequestProto.Builder request) {
        return call(replies -> stub.appendEntries(replies).onNext(request.build()));
    }

    CompletableFuture<InstallSnapshotReplyProto> send(InstallSnapshotRequestProto.Builder request) {
        return call(replies -> stub.installSnapshot(replies).onNext(request.build()));
    }

    CompletableFuture<RequestVoteReplyProto> askForVote(String candidate, long term, TermIndexProto lastEntry) {
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(header(candidate))
                .setCandidateTerm(term)
                .setCandidateLastEntry(lastEntry)
                .build();
        return call(replies -> stub.requestVote(request, replies));
    }

    /** Sends a request that the replica must accept, and returns its reply. */
    AppendEntriesReplyProto append(AppendEntriesRequestProto.Builder request) {
        AppendEntriesReplyProto reply = send(request).join();
        assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
        return reply;
    }

    private static <T> CompletableFuture<T> call(Consumer<StreamObserver<T>> start) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        start.accept(new StreamObserver<>() {
            @Override
            public void onNext(T reply) {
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
        return answer.orTimeout(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Sends the snapshot of an empty state. */
    CompletableFuture<?> sendSnapshot(String leader, long term, long index) throws Exception {
        byte[] content = SnapshotCodec.encode(group.clusterId, term, index, new ClusterState().image())
                .toByteArray();
        FileChunkProto.Builder file = FileChunkProto.newBuilder()
                .setFilename("sm/snapshot." + term + "_" + index)
                .setTotalSize(content.length)
                .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(content)))
                .setData(ByteString.copyFrom(content))
                .setDone(true);
        SnapshotChunkProto.Builder chunk = SnapshotChunkProto.newBuilder()
                .setRequestId("request")
                .setTermIndex(position(term, index))
                .addFileChunks(file)
                .setDone(true);
        return send(InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(header(leader))
                .setLeaderTerm(term)
                .setSnapshotChunk(chunk));
    }

    @Override
    public void close() throws IOException {
        channel.shutdownNow();
        for (ServerSocket peer : silentPeers) {
            peer.close();
        }
        group.close();
    }
}
