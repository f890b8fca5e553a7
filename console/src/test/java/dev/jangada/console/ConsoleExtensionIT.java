package dev.jangada.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.Master;
import dev.jangada.master.MasterConfiguration;
import dev.jangada.master.MasterExtension;
import dev.jangada.master.NoOpWorker;
import dev.jangada.master.TestGroup;
import dev.jangada.master.grpc.service.ClientService;
import dev.jangada.master.grpc.service.PeerService;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.ListMastersRequest;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.protocol.v1.PeerGrpc;
import dev.jangada.protocol.v1.SubmitJobRequest;
import dev.jangada.security.Security;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleExtensionIT {
    private static final FatalErrorHandler FATAL = (code, message, cause) -> {
        throw new AssertionError(message, cause);
    };

    private static final Path MANUAL = Path.of("..", "docs", "operations", "console.md");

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
        Master master =
                Master.start(MasterConfiguration.embedded(directory, Security.NONE, FATAL), ConsoleExtension::new);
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
    void explainsAWaitingJobAndRefusesAnUnknownOne() throws Exception {
        ClientGrpc.ClientBlockingStub client = client(embedded().address().apiAddress());
        String job = client.submitJob(submit("a")).getJob();
        assertThat(client.explainJob(GetJobRequest.newBuilder().setJob(job).build())
                        .getFindingsList())
                .anyMatch(finding -> finding.contains("no worker is attached"));
        GetJobRequest unknown = GetJobRequest.newBuilder().setJob("job-77").build();
        assertThatThrownBy(() -> client.explainJob(unknown))
                .satisfies(thrown -> assertThat(
                                Errors.detailOf(thrown).orElseThrow().getCode())
                        .isEqualTo(ErrorCode.UNKNOWN_JOB));
    }

    /** Each call belongs either to the master or to the console. */
    @Test
    void everyCallIsImplementedOnce() throws Exception {
        List<String> calls = new ArrayList<>();
        open.add(Master.start(MasterConfiguration.embedded(directory, Security.NONE, FATAL), parts -> {
            new ConsoleExtension(parts)
                    .calls()
                    .forEach(call -> calls.add(call.getMethodDescriptor().getBareMethodName()));
            return MasterExtension.NONE;
        }));
        Stream.of(ClientService.class, PeerService.class)
                .flatMap(service -> Stream.of(service.getDeclaredMethods()))
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .forEach(method ->
                        calls.add(Character.toUpperCase(method.getName().charAt(0))
                                + method.getName().substring(1)));
        assertThat(calls)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(ClientGrpc.getServiceDescriptor(), PeerGrpc.getServiceDescriptor())
                                .flatMap(service -> service.getMethods().stream())
                                .map(method -> method.getBareMethodName())
                                .toList());
    }

    @Test
    void exportsDocumentedMetrics() throws Exception {
        MasterAddress anywhere = new MasterAddress("m1", "127.0.0.1:0", "127.0.0.1:0", "127.0.0.1:0");
        Master master = Master.start(
                MasterConfiguration.embedded(directory, Security.NONE, FATAL).at(anywhere), ConsoleExtension::new);
        open.add(master);
        assertThat(master.awaitLeading(Timeouts.SHORT)).isTrue();
        String api = master.address().apiAddress();
        NoOpWorker worker = new NoOpWorker("w1", 2, 5, 2, List.of(api));
        open.add(worker);
        ClientGrpc.ClientBlockingStub client = client(api);
        GetJobRequest get = GetJobRequest.newBuilder()
                .setJob(client.submitJob(submit("a")).getJob())
                .build();
        client.watchJob(get).forEachRemaining(update -> {});
        await().untilAsserted(() -> assertThat(measurements(master))
                .containsEntry("jangada_raft_is_leader", 1.0)
                .containsEntry("jangada_raft_commit_lag", 0.0)
                .containsEntry("jangada_workers_attached", 1.0)
                .containsEntry("jangada_jobs_live", 0.0)
                .containsEntry("jangada_leader_assignments_total", 1.0 + 5 + 2 + 1));
        Map<String, Double> measured = measurements(master);
        assertThat(measured.get("jangada_raft_applied_index")).isEqualTo(measured.get("jangada_raft_commit_index"));
        assertThat(measured.values()).noneMatch(value -> value.isNaN());
        Matcher named = Pattern.compile("`(jangada_[a-z0-9_]+)`").matcher(Files.readString(MANUAL));
        assertThat(named.results().map(name -> name.group(1)).toList())
                .isNotEmpty()
                .allMatch(measured::containsKey);
    }

    private static Map<String, Double> measurements(Master master) throws Exception {
        URI metrics = URI.create("http://" + master.address().httpAddress() + "/metrics");
        HttpResponse<String> text = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString());
        return text.body()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> Double.valueOf(parts[1])));
    }

    @Test
    @LongForm
    void leadershipMovesWhileTasksRunAndNothingRunsAgain() throws Exception {
        try (TestGroup group = TestGroup.startWithConsoles(3, directory, ConsoleExtension::new)) {
            NoOpWorker worker = new NoOpWorker("w1", 2, 6, 1, group.addresses());
            open.add(worker);
            ClientGrpc.ClientBlockingStub client =
                    client(group.leader().address().apiAddress());
            worker.holdBack(true);
            String job = client.submitJob(submit("a")).getJob();
            await().until(() -> worker.ran().size() == 1);
            Master before = group.leader();
            before.close();
            await().atMost(Timeouts.SHORT).until(() -> group.hasLeader() && worker.isAttached());
            worker.holdBack(false);
            ClientGrpc.ClientBlockingStub next = client(group.leader().address().apiAddress());
            GetJobRequest get = GetJobRequest.newBuilder().setJob(job).build();
            await().atMost(Timeouts.SHORT).until(() -> next.getJob(get).getJob().getState() == JobPhase.SUCCEEDED);
            assertThat(worker.ran()).doesNotHaveDuplicates().hasSize(1 + 6 + 1 + 1);
            assertThat(next.explainJob(get).getFindingsList())
                    .anyMatch(finding -> finding.startsWith(
                                    "Leader changed from " + before.address().id())
                            && finding.contains("no finished task ran again because of it"));
            ListMastersResponse masters = next.listMasters(ListMastersRequest.getDefaultInstance());
            assertThat(masters.getMastersList())
                    .allMatch(master -> master.getStateHash().isEmpty());
            assertThat(next.listMasters(ListMastersRequest.newBuilder()
                                    .setHashes(true)
                                    .build())
                            .getMastersList())
                    .anyMatch(master -> !master.getStateHash().isEmpty());
            assertThat(masters.getMastersList())
                    .extracting(master -> master.getRole())
                    .containsExactlyInAnyOrder("LEADER", "FOLLOWER", "UNREACHABLE");
            assertThat(masters.getLastFailover().getPreviousLeaderId())
                    .isEqualTo(before.address().id());
        }
    }
}
