package dev.jangada.master.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.RaftTuning;
import dev.jangada.master.ratis.workaround.RequestFilters;
import dev.jangada.protocol.PortCheck;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.security.Security;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupManagementRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.util.NettyUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Raft port of m3, listening at an address that m1 had before. */
class RaftPortIT {
    private static final RaftPeerId SELF = RaftPeerId.valueOf("m3");

    private final List<String> taken = new CopyOnWriteArrayList<>();
    private final EventLoopGroup network = NettyUtils.newEventLoopGroup("test", 1, true);
    private RaftPort port;
    private Server server;
    private ManagedChannel channel;

    private final class Replica extends RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase {
        @Override
        public void requestVote(RequestVoteRequestProto request, StreamObserver<RequestVoteReplyProto> call) {
            taken.add("vote");
            call.onNext(RequestVoteReplyProto.getDefaultInstance());
            call.onCompleted();
        }

        @Override
        public StreamObserver<AppendEntriesRequestProto> appendEntries(StreamObserver<AppendEntriesReplyProto> call) {
            return new StreamObserver<>() {
                @Override
                public void onNext(AppendEntriesRequestProto request) {
                    taken.add("append");
                    call.onNext(AppendEntriesReplyProto.getDefaultInstance());
                }

                @Override
                public void onError(Throwable cause) {
                    taken.add("end");
                }

                @Override
                public void onCompleted() {
                    call.onCompleted();
                }
            };
        }
    }

    @BeforeEach
    void start() throws IOException {
        start(builder -> {});
    }

    private void start(Consumer<NettyServerBuilder> change) throws IOException {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .bossEventLoopGroup(network)
                .workerEventLoopGroup(network);
        port = new RaftPort(
                SELF,
                Security.NONE,
                new RefusalCounter(),
                new RequestFilters(SELF, () -> {}, (code, message, cause) -> {}, PortCheck::connect));
        port.customize(builder, EnumSet.allOf(GrpcServices.Type.class));
        change.accept(builder);
        server = builder.addService(new Replica()).build().start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
        var unused = network.shutdownGracefully();
    }

    private static RaftRpcRequestProto to(String master) {
        return RaftRpcRequestProto.newBuilder()
                .setReplyId(RaftPeerId.valueOf(master).toByteString())
                .build();
    }

    private static RequestVoteRequestProto vote(String master) {
        return RequestVoteRequestProto.newBuilder().setServerRequest(to(master)).build();
    }

    private static AppendEntriesRequestProto append(String master) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(to(master))
                .build();
    }

    @Test
    @LongForm
    void callerThatNeverFinishesItsHandshakeIsDisconnected() throws IOException {
        try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), server.getPort())) {
            silent.setSoTimeout(60_000); // The default timeout of gRPC is two minutes.
            silent.getInputStream().transferTo(OutputStream.nullOutputStream());
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void portIsFreeOnceItIsClosedAlthoughTheServerIsStillStopping() throws IOException {
        int number = server.getPort();

        port.close();

        new ServerSocket(number, 1, InetAddress.getLoopbackAddress()).close();
    }

    @Test
    void voteRequestForAnotherMasterIsRefused() {
        var stub = RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
        assertThatThrownBy(() -> stub.requestVote(vote("m1")))
                .hasMessageContaining("this is master m3, and the message is for m1");
        assertThat(stub.requestVote(vote("m3"))).isEqualTo(RequestVoteReplyProto.getDefaultInstance());
        assertThat(taken).containsExactly("vote");
    }

    @Test
    void connectionsOfOneAddressAreBoundedUntilItClosesThem() throws IOException {
        // On a busy machine, the port would close the first connections for their age before the last one is open.
        channel.shutdownNow();
        server.shutdownNow();
        start(builder -> builder.handshakeTimeout(1, TimeUnit.HOURS).maxConnectionAge(1, TimeUnit.HOURS));
        List<Socket> held = new ArrayList<>();
        try {
            do { // an accepted connection receives data
                held.add(new Socket(InetAddress.getLoopbackAddress(), server.getPort()));
            } while (held.get(held.size() - 1).getInputStream().read() >= 0 && held.size() < 2_000);
        } finally {
            for (Socket socket : held) {
                socket.close();
            }
        }

        assertThat(held).hasSize(1_025);
        await().atMost(Timeouts.SHORT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                                .requestVote(vote("m3")))
                        .isNotNull());
    }

    @Test
    void entriesForAnotherEndTheirStreamAndAreNotTaken() throws Exception {
        CompletableFuture<Throwable> ended = new CompletableFuture<>();
        StreamObserver<AppendEntriesRequestProto> stream = RaftServerProtocolServiceGrpc.newStub(channel)
                .appendEntries(new StreamObserver<>() {
                    @Override
                    public void onNext(AppendEntriesReplyProto reply) {}

                    @Override
                    public void onError(Throwable cause) {
                        ended.complete(cause);
                    }

                    @Override
                    public void onCompleted() {
                        ended.completeExceptionally(new AssertionError("completed"));
                    }
                });
        stream.onNext(append("m3"));
        stream.onNext(append("m1"));
        stream.onNext(append("m3"));
        assertThat(Status.fromThrowable(ended.get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS))
                        .getCode())
                .isEqualTo(Status.Code.FAILED_PRECONDITION);
        // The caller sees the end of the stream before the replica does.
        await().untilAsserted(() -> assertThat(taken).containsExactly("append", "end"));
    }

    @Test
    void onlyPeerRequestsAddressedToThisMasterAreAccepted(@TempDir Path base) throws Exception {
        try (TestGroup group = TestGroup.started(base, 1, RaftTuning.cluster())) {
            String master = group.masters.get(0).id();
            RaftGroupId log = group.node(master).division().getMemberId().getGroupId();
            ManagedChannel there = NettyChannelBuilder.forTarget(
                            group.masters.get(0).raftAddress())
                    .usePlaintext()
                    .build();
            try {
                var peer = RaftServerProtocolServiceGrpc.newBlockingStub(there)
                        .withDeadlineAfter(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
                assertThatThrownBy(() -> peer.requestVote(vote("another")))
                        .hasMessageContaining("the message is for another");

                var admin = AdminProtocolServiceGrpc.newBlockingStub(there)
                        .withDeadlineAfter(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
                assertThatThrownBy(() -> admin.groupManagement(deleteOf(log, master)))
                        .hasMessageContaining("which only other masters may use");
                assertThatThrownBy(() -> admin.groupList(GroupListRequestProto.getDefaultInstance()))
                        .hasMessageContaining("which only other masters may use");
                assertThat(base.resolve(master)
                                .resolve("raft")
                                .resolve(log.getUuid().toString()))
                        .isNotEmptyDirectory();
            } finally {
                there.shutdownNow();
            }
        }
    }

    private static GroupManagementRequestProto deleteOf(RaftGroupId log, String master) {
        return ClientProtoUtils.toGroupManagementRequestProto(
                GroupManagementRequest.newRemove(ClientId.randomId(), RaftPeerId.valueOf(master), 1, log, true, false));
    }
}
