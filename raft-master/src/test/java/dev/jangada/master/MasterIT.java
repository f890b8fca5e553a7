package dev.jangada.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.core.LogFormat;
import dev.jangada.master.leader.LeaderSettings;
import dev.jangada.master.ratis.config.StartMode;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.JobResponse;
import dev.jangada.protocol.v1.SubmitJobRequest;
import dev.jangada.security.Security;
import dev.jangada.testsupport.Timeouts;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MasterIT {
    private static final FatalErrorHandler FATAL = (code, message, cause) -> {
        throw new AssertionError(message, cause);
    };

    @TempDir
    private Path directory;

    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (int i = open.size() - 1; i >= 0; i--) {
            open.get(i).close();
        }
    }

    private Master embedded() throws Exception {
        Master master = Master.start(
                MasterConfiguration.embedded(directory, Security.NONE, FATAL), parts -> MasterExtension.NONE);
        open.add(master);
        assertThat(master.awaitLeading(Timeouts.SHORT)).isTrue();
        return master;
    }

    private ClientGrpc.ClientBlockingStub client(String address) {
        ManagedChannel channel =
                NettyChannelBuilder.forTarget(address).usePlaintext().build();
        open.add(channel::shutdownNow);
        return ClientGrpc.newBlockingStub(channel).withDeadlineAfter(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
    }

    private static SubmitJobRequest submit(String token) {
        return SubmitJobRequest.newBuilder()
                .setToken(token)
                .setJob(JobRequest.newBuilder()
                        .setName("no-op")
                        .setProgram(JobRequests.builtIn("no-op"))
                        .setOutput(JobRequests.files("/out/" + token, false)))
                .build();
    }

    @Test
    void embeddedMasterRunsAJob() throws Exception {
        Master master = embedded();
        String api = master.address().apiAddress();
        open.add(new NoOpWorker("w1", 2, 5, 2, List.of(api)));
        ClientGrpc.ClientBlockingStub client = client(api);
        String job = client.submitJob(submit("a")).getJob();
        Iterator<JobResponse> watch =
                client.watchJob(GetJobRequest.newBuilder().setJob(job).build());
        JobResponse last = watch.next();
        while (watch.hasNext()) {
            last = watch.next();
        }
        assertThat(last.getJob().getState()).isEqualTo(JobPhase.SUCCEEDED);
        assertThat(last.getJob().getPartsCount()).isEqualTo(2);
        assertThat(last.getJob().getProgress()).isEqualTo(1.0);
    }

    @Test
    void restartedMasterKnowsItsJobs() throws Exception {
        Master first = embedded();
        String job = client(first.address().apiAddress()).submitJob(submit("a")).getJob();
        first.close();
        Master second = embedded();
        var api = client(second.address().apiAddress());
        GetJobRequest request = GetJobRequest.newBuilder().setJob(job).build();
        assertThat(api.getJob(request).getJob().getState()).isEqualTo(JobPhase.SUBMITTED);
        await().untilAsserted(() ->
                assertThat(api.getJob(request).getJob().getFailovers()).isEqualTo(1));
    }

    @Test
    void portInUseIsReported() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            MasterConfiguration free = MasterConfiguration.embedded(directory, Security.NONE, FATAL);
            String address = "127.0.0.1:" + taken.getLocalPort();
            MasterConfiguration clash = free.at(new MasterAddress("m1", "127.0.0.1:0", address, ""));
            assertThatThrownBy(() -> Master.start(clash, parts -> MasterExtension.NONE))
                    .isInstanceOf(MasterStartException.class)
                    .hasMessageContaining(address);
        }
    }

    @Test
    void allConfigurationErrorsAreReportedTogether() {
        MasterAddress self = new MasterAddress("m1", "0.0.0.0:7101", "nonsense", "");
        MasterConfiguration wrong = new MasterConfiguration(
                null,
                self,
                List.of(),
                directory,
                StartMode.BOOTSTRAP,
                null,
                Security.NONE,
                LeaderSettings.DEFAULT,
                null,
                LogFormat.latest(),
                FATAL,
                "",
                "",
                "");
        assertThat(wrong.problems())
                .anyMatch(problem -> problem.contains("nonsense"))
                .anyMatch(problem -> problem.contains("cluster id"));
    }
}
