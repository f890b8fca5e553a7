package dev.jangada.client.internal.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.client.NoLeaderException;
import dev.jangada.client.RefusedException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ArtifactChunk;
import dev.jangada.protocol.v1.CancelJobRequest;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.FindMissingArtifactsRequest;
import dev.jangada.protocol.v1.FindMissingArtifactsResponse;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.JobResponse;
import dev.jangada.protocol.v1.SubmitJobRequest;
import dev.jangada.protocol.v1.SubmitJobResponse;
import dev.jangada.protocol.v1.TransferLeadershipRequest;
import dev.jangada.protocol.v1.TransferLeadershipResponse;
import dev.jangada.protocol.v1.UploadArtifactResponse;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Timeouts;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MasterClientTest {
    private static final JobRequest JOB = JobRequest.getDefaultInstance();

    private final List<Server> servers = new ArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();

    private MasterAddresses start(ClientGrpc.ClientImplBase master) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .flowControlWindow(64 << 10)
                .addService(master)
                .build()
                .start();
        servers.add(server);
        return MasterAddresses.parse("127.0.0.1:" + server.getPort());
    }

    @AfterEach
    void stop() {
        servers.forEach(Server::shutdownNow);
    }

    private static <T> void answer(StreamObserver<T> call, T response) {
        call.onNext(response);
        call.onCompleted();
    }

    @Test
    @Slow
    void slowLeaderIsNotAbandoned() throws IOException {
        CompletableFuture<String> notice = new CompletableFuture<>();
        MasterAddresses slow = start(new ClientGrpc.ClientImplBase() {
            @Override
            public void getJob(GetJobRequest request, StreamObserver<JobResponse> call) {
                calls.incrementAndGet();
                var unused = notice.thenRun(() -> call.onError(Errors.exception(ErrorCode.UNKNOWN_JOB, "no job-7")));
            }
        });
        try (MasterClient client = new MasterClient(slow, ClientTimeouts.DEFAULT, notice::complete)) {
            assertThatThrownBy(() -> client.query(ClientGrpc.getGetJobMethod(), GetJobRequest.getDefaultInstance()))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("no job-7");
        }
        assertThat(notice.join()).contains("no answer in time");
        assertThat(calls).hasValue(1);
    }

    /** Takes one chunk every 100 ms, so that the whole upload lasts longer than the client's timeout. */
    private final class SlowReceiver extends ClientGrpc.ClientImplBase {
        private final AtomicInteger bytes = new AtomicInteger();

        @Override
        public void findMissingArtifacts(
                FindMissingArtifactsRequest request, StreamObserver<FindMissingArtifactsResponse> call) {
            answer(
                    call,
                    FindMissingArtifactsResponse.newBuilder()
                            .addAllDigests(request.getDigestsList())
                            .build());
        }

        @Override
        public StreamObserver<ArtifactChunk> uploadArtifact(StreamObserver<UploadArtifactResponse> out) {
            calls.incrementAndGet();
            var call = (ServerCallStreamObserver<UploadArtifactResponse>) out;
            call.disableAutoRequest();
            call.request(1);
            return new StreamObserver<>() {
                @Override
                public void onNext(ArtifactChunk chunk) {
                    bytes.addAndGet(chunk.getBytes().size());
                    CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS)
                            .execute(() -> call.request(1));
                }

                @Override
                public void onError(Throwable error) {}

                @Override
                public void onCompleted() {
                    answer(call, UploadArtifactResponse.getDefaultInstance());
                }
            };
        }

        @Override
        public void submitJob(SubmitJobRequest request, StreamObserver<SubmitJobResponse> call) {
            answer(call, SubmitJobResponse.newBuilder().setJob("job-1").build());
        }
    }

    @Test
    @Slow
    void uploadThatMakesProgressOutlastsTheTimeout() throws IOException {
        SlowReceiver master = new SlowReceiver();
        try (MasterClient client = new MasterClient(start(master), Duration.ofSeconds(8))) {
            assertThat(client.submit("t", JOB, Map.of("large", new byte[24 << 20], "small", new byte[1])))
                    .isEqualTo("job-1");
        }
        assertThat(master.bytes).hasValue((24 << 20) + 1);
        assertThat(calls).hasValue(2);
    }

    @Test
    void unansweredSubmissionNamesItsToken() throws IOException {
        MasterAddresses frozen = start(new ClientGrpc.ClientImplBase() {
            @Override
            public void submitJob(SubmitJobRequest request, StreamObserver<SubmitJobResponse> call) {}
        });
        try (MasterClient client = new MasterClient(frozen, Duration.ofMillis(200))) {
            assertThatExceptionOfType(NoLeaderException.class)
                    .isThrownBy(() -> client.submit("t-1", JOB, Map.of()))
                    .withMessageContainingAll("may have been accepted", "--token t-1")
                    .matches(
                            e -> e.isOutcomeUnknown() && e.token().orElseThrow().equals("t-1"));
        }
    }

    @Test
    void outcomeStaysUnknownAfterTheLeaderHasSteppedDown() throws IOException {
        MasterAddresses deposed = start(new ClientGrpc.ClientImplBase() {
            @Override
            public void cancelJob(CancelJobRequest request, StreamObserver<JobResponse> call) {
                call.onError(Errors.exception(ErrorDetail.newBuilder()
                        .setCode(ErrorCode.NOT_READY)
                        .setOutcomeUnknown(calls.incrementAndGet() == 1)
                        .build()));
            }
        });
        try (MasterClient client = new MasterClient(deposed, Duration.ofSeconds(1))) {
            assertThatExceptionOfType(NoLeaderException.class)
                    .isThrownBy(() -> client.cancel("job-7", ""))
                    .withMessageContainingAll("may have taken effect", "jangada jobs status job-7")
                    .matches(NoLeaderException::isOutcomeUnknown);
        }
    }

    @Test
    void transferIsRepeatedAfterALostElectionButNotForever() throws IOException {
        MasterAddresses masters = start(new ClientGrpc.ClientImplBase() {
            @Override
            public void transferLeadership(
                    TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> call) {
                if (calls.incrementAndGet() == 2) {
                    answer(
                            call,
                            TransferLeadershipResponse.newBuilder()
                                    .setLeaderId("m2")
                                    .build());
                } else {
                    call.onError(Errors.exception(ErrorCode.NOT_ELECTED, "master m2 was not elected"));
                }
            }
        });
        try (MasterClient client = new MasterClient(masters, Timeouts.SHORT)) {
            assertThat(client.transferLeadership("m2")).isEqualTo("m2");
            assertThatThrownBy(() -> client.transferLeadership("m2")).isInstanceOf(RefusedException.class);
        }
        assertThat(calls).hasValue(2 + 3);
    }
}
