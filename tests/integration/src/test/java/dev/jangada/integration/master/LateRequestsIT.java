package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.ListenableFuture;
import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.chaos.proxy.Link;
import dev.jangada.chaos.proxy.LinkRule;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.RefusedException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.integration.support.GeneratedRuns;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.SubmitJobRequest;
import dev.jangada.protocol.v1.SubmitJobResponse;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests requests that a proxy delays for longer than a lease or a term. */
@Tag("processes")
@Tag("scenario:network-requests-late")
@LongForm
class LateRequestsIT {

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 2).slots(3).inProcess();

    private static final SubmitJobRequest LATE = SubmitJobRequest.newBuilder()
            .setToken("late")
            .setJob(JobRequest.newBuilder()
                    .setName("late")
                    .setProgram(JobRequests.builtIn("noop"))
                    .addArguments(Argument.newBuilder().setKey("tasks").setValue("3")))
            .build();
    private static final GeneratedRuns RUNS = new GeneratedRuns(cluster);

    @BeforeAll
    static void runUndisturbed() {
        RUNS.undisturbed();
    }

    private static ManagedChannel channel(String master) {
        MasterAddresses at = MasterAddresses.parse(cluster.cluster().masterAddress(master));
        return Transport.open(
                NettyChannelBuilder.forTarget(at.addresses().get(0).toString()), at.security());
    }

    private static ClientGrpc.ClientFutureStub stub(ManagedChannel channel) {
        return ClientGrpc.newFutureStub(channel).withDeadlineAfter(Timeouts.MEDIUM.toSeconds(), TimeUnit.SECONDS);
    }

    /** Asks a single master, because calls to the delayed master are slow. */
    private static <T> T ask(String master, Function<MasterClient, T> question) {
        MasterAddresses address = MasterAddresses.parse(cluster.cluster().masterAddress(master));
        try (MasterClient client = new MasterClient(address, Timeouts.MEDIUM)) {
            return question.apply(client);
        }
    }

    private static boolean leads(String master, String asked) {
        return ask(asked, client -> client.masterList()).getMastersList().stream()
                .anyMatch(info -> info.getId().equals(master) && info.getRole().equals("LEADER"));
    }

    private static void makeLead(String master, String asked) {
        cluster.awaitThat(master + " leads", () -> {
            if (!leads(master, asked)) {
                try {
                    var unused = ask(asked, client -> client.transferLeadership(master));
                } catch (RefusedException notNow) {
                    assertThat(notNow.reason()).isEqualTo(RefusedException.Reason.WRONG_STATE);
                }
            }
            return leads(master, asked);
        });
    }

    /**
     * The delayed request reaches its master after that master has lost and regained the leadership. If the master has
     * closed the connection by then, the client retries.
     */
    @Test
    void submitThatArrivesAfterItWasRepeatedElsewhereIsTheSameJob() throws Exception {
        String old = cluster.leader();
        String next = cluster.followers().get(0);
        List<String> others =
                cluster.masters().stream().filter(master -> !master.equals(old)).toList();
        ManagedChannel toOld = channel(old);
        ManagedChannel toNext = channel(next);
        try {
            var unused =
                    stub(toOld).listJobs(ListJobsRequest.getDefaultInstance()).get();
            cluster.links().set(Map.of(new Link(Link.CLIENT, old), LinkRule.HOLD));
            ListenableFuture<SubmitJobResponse> late = stub(toOld).submitJob(LATE);
            cluster.cutOff(old, others);
            cluster.awaitThat("another leads", () -> others.stream().anyMatch(master -> leads(master, next)));
            makeLead(next, next);
            String job = stub(toNext).submitJob(LATE).get().getJob();
            assertThat(late.isDone()).isFalse();
            cluster.links().between(List.of(old), others, LinkRule.PASS);
            makeLead(old, next);
            cluster.heal();
            assertThat(jobOf(late).orElse(job)).isEqualTo(job);
            // The channel may be in backoff, after a handshake that the proxy has held until it timed out.
            assertThat(stub(toOld).withWaitForReady().submitJob(LATE).get().getJob())
                    .isEqualTo(job);
            assertThat(cluster.client().job(job).watch(status -> {}).state()).isEqualTo(JobState.SUCCEEDED);
            assertThat(cluster.client().jobs(0).stream()
                            .filter(status -> status.name().equals("late")))
                    .hasSize(1);
        } finally {
            toOld.shutdownNow();
            toNext.shutdownNow();
        }
    }

    private static Optional<String> jobOf(ListenableFuture<SubmitJobResponse> late) throws InterruptedException {
        try {
            return Optional.of(late.get().getJob());
        } catch (ExecutionException e) {
            assertThat(Status.fromThrowable(e).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
            return Optional.empty();
        }
    }

    /**
     * The worker is suspected while its report is delayed. The report arrives after the leader has reassigned the task.
     */
    @Test
    void outcomeOfALostAttemptIsIgnored() {
        JobHandle job = RUNS.startGated("outcome");
        String victim = RUNS.worker("w1").liveAttempts() > 0 ? "w1" : "w2";
        String other = victim.equals("w1") ? "w2" : "w1";
        Hook keeps = Hook.pause("dev.jangada.worker.local.JobDirectory#keep", Position.ENTRY);
        Hook ended = Hook.note("dev.jangada.worker.session.WorkerCore#finished", Position.EXIT);
        cluster.hook(other, keeps);
        cluster.hook(victim, ended);
        // Delay the links to all masters, because a follower would relay the session.
        cluster.links()
                .set(cluster.masters().stream()
                        .collect(Collectors.toMap(master -> new Link(victim, master), master -> LinkRule.HOLD)));
        RUNS.openGate("outcome");
        cluster.awaitReached(victim, ended);
        cluster.awaitThat("it is suspected", () -> RUNS.worker(victim).state().equals("SUSPECTED"));
        cluster.heal();
        cluster.awaitThat(
                "it is back",
                () -> RUNS.worker(victim).state().equals("ACTIVE")
                        && RUNS.worker(victim).attached());
        cluster.release(other, keeps);
        RUNS.awaitSameWithWorkDoneAgain("outcome", job);
        assertThat(job.status().attempts().lost()).isPositive();
    }
}
