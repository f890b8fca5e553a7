package dev.jangada.master.grpc.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.FakeReplicatedCore;
import dev.jangada.master.grpc.ApiServer;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.DescribeRequest;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.PeerGrpc;
import dev.jangada.security.Security;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeerCallsIT {
    private static final MasterInfo SELF =
            MasterInfo.newBuilder().setId("m1").setRole("LEADER").build();

    /** A peer that describes itself regardless of which master was addressed. */
    private static final class Described extends PeerGrpc.PeerImplBase {
        private final String id;
        private final Duration delay;

        Described(String id, Duration delay) {
            this.id = id;
            this.delay = delay;
        }

        @Override
        public void describe(DescribeRequest request, StreamObserver<MasterInfo> call) {
            CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> {
                        call.onNext(MasterInfo.newBuilder()
                                .setId(id)
                                .setRole("FOLLOWER")
                                .build());
                        call.onCompleted();
                    });
        }
    }

    private static ApiServer start(String id, Duration delay) throws Exception {
        return ApiServer.start(
                id,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new Authorization(Security.NONE, nobody -> false, job -> Optional.empty()),
                new RefusalCounter(),
                List.of(new Described(id, delay)));
    }

    /** The monitor's survey decides whether a master is unreachable. No list may judge more strictly. */
    @Test
    void slowMasterIsReachableInEachList() throws Exception {
        FakeReplicatedCore core = new FakeReplicatedCore();
        try (ApiServer server = start("m2", Duration.ofMillis(400));
                PeerCalls peers = new PeerCalls("test", core, request -> SELF, Security.NONE)) {
            core.join(new MasterAddress("m2", "127.0.0.1:1", "127.0.0.1:" + server.port(), ""));
            await().untilAsserted(() -> assertThat(List.of(
                            peers.survey(false).get(),
                            peers.cachedSurvey().get(),
                            peers.describeAll(false).get(),
                            peers.describeAll(true).get()))
                    .allSatisfy(masters ->
                            assertThat(masters).extracting(MasterInfo::getRole).containsExactly("LEADER", "FOLLOWER")));
        }
    }

    @Test
    void responseFromTheWrongMasterIsIgnored() throws Exception {
        FakeReplicatedCore core = new FakeReplicatedCore();
        try (ApiServer server = start("m3", Duration.ZERO);
                PeerCalls peers = new PeerCalls("test", core, request -> SELF, Security.NONE)) {
            String address = "127.0.0.1:" + server.port();
            core.join(
                    new MasterAddress("m2", "127.0.0.1:1", address, ""),
                    new MasterAddress("m3", "127.0.0.1:2", address, ""));
            await().untilAsserted(() -> assertThat(peers.describeAll(false).get()) // The first call may time out.
                    .extracting(MasterInfo::getId, MasterInfo::getRole)
                    .containsExactly(tuple("m1", "LEADER"), tuple("m2", "UNREACHABLE"), tuple("m3", "FOLLOWER")));
        }
    }
}
