package dev.jangada.integration.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.cli.JangadaCommand;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.RefusedException;
import dev.jangada.client.Stage;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.shipping.JobSettings;
import dev.jangada.integration.support.GeneratedRuns;
import dev.jangada.integration.support.GeneratedWords;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests faults between clients and masters. */
@Tag("processes")
class ClientFaultIT {
    private static final Duration SHORT = Duration.ofSeconds(3);

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 1).slots(6).inProcess();

    private static final GeneratedRuns RUNS = new GeneratedRuns(cluster);

    private final ExecutorService background = Executors.newCachedThreadPool();

    @BeforeAll
    static void runUndisturbed() {
        RUNS.undisturbed();
    }

    @AfterEach
    void stop() {
        background.shutdownNow();
    }

    private static List<JobStatus> named(String name) {
        return cluster.client().jobs(0).stream()
                .filter(job -> job.name().equals(name))
                .toList();
    }

    private static void assertSubmittedOnceAlthoughLeaderDies(String name, Hook hook) {
        String leader = cluster.leader();
        cluster.hook(leader, hook);
        JobHandle job = cluster.submit(RUNS.job(name).token(name));
        cluster.awaitReached(leader, hook);
        RUNS.awaitSame(name, job);
        assertThat(named(name)).hasSize(1);
    }

    @Test
    @Tag("scenario:client-leader-killed-before-commit")
    void leaderIsKilledBeforeASubmitCommits() {
        assertSubmittedOnceAlthoughLeaderDies(
                "uncommitted", Hook.halt("dev.jangada.master.leader.LeaderSession#submit", Position.ENTRY));
    }

    @Test
    @LongForm
    @Tag("scenario:client-leader-killed-before-reply")
    void leaderIsKilledBetweenCommitAndReply() {
        assertSubmittedOnceAlthoughLeaderDies(
                "unanswered", Hook.halt("dev.jangada.master.grpc.service.ClientService#submitted", Position.ENTRY));
    }

    @Test
    @LongForm
    @Tag("scenario:client-token-other-payload")
    void tokenOfAnotherJobIsRefusedByTheNextLeader() {
        JobHandle job = cluster.submit(RUNS.job("first").token("taken"));
        cluster.kill(cluster.leader());
        Job other = RUNS.job("second").named("taken").token("taken");
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> cluster.client().submit(other))
                .matches(refused -> refused.reason() == RefusedException.Reason.TOKEN_CONFLICT);
        RUNS.awaitSame("first", job);
        assertThat(RUNS.output("second")).doesNotExist();
    }

    @Test
    @LongForm
    void successThatNoWorkerCanConfirmIsReportedAsTemporary() throws IOException {
        Job job = RUNS.job("moved").named("moved").token("moved");
        JobHandle first = cluster.submit(job);
        RUNS.awaitSame("moved", first);
        Path output = Path.of(JobSettings.of(job).outputPath().orElseThrow());
        cluster.kill("w1");
        assertThat(cluster.client().submit(job).id()).isEqualTo(first.id());

        Path moved = Files.move(output, output.resolveSibling("elsewhere"));
        assertThatThrownBy(() -> cluster.client().submit(job))
                .hasMessageContaining("with the same token")
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.retryable()).isTrue());
        Files.move(moved, output);
        cluster.start("w1");
    }

    /** Both submissions reach the leader before it proposes either. */
    @Test
    @LongForm
    @Tag("scenario:client-token-shared")
    void twoClientsThatUseOneTokenAtOnceGetOneJob() {
        // Later, both submissions may run on one thread: the one that receives the answers of the other masters.
        Hook arrives = Hook.pause("dev.jangada.master.grpc.service.ClientService#submit", Position.ENTRY);
        // The leader can change while a busy machine installs the hook.
        cluster.masters().forEach(master -> cluster.hook(master, arrives));
        Job job = RUNS.job("shared").token("shared");
        CompletableFuture<JobHandle> first = CompletableFuture.supplyAsync(() -> cluster.submit(job), background);
        try (Jangada second = Jangada.connect(cluster.masterAddresses())) {
            CompletableFuture<JobHandle> again =
                    CompletableFuture.supplyAsync(() -> second.submit(job.named("shared")), background);
            cluster.awaitThat(
                    "both submits have arrived",
                    () -> cluster.masters().stream()
                            .anyMatch(master -> cluster.cluster().hooks(master).timesReached(arrives) >= 2));
            cluster.masters().forEach(master -> cluster.release(master, arrives));
            assertThat(again.join().id()).isEqualTo(first.join().id());
        }
        RUNS.awaitSame("shared", first.join());
        assertThat(named("shared")).hasSize(1);
    }

    @Test
    @LongForm
    @Tag("scenario:client-pinned-to-old-leader")
    void clientOfAnIsolatedLeaderNeverGetsAStaleAnswer() {
        String old = cluster.leader();
        MasterAddresses pinned = MasterAddresses.parse(cluster.cluster().masterAddress(old));
        Job job = RUNS.job("pinned").named("pinned").token("pinned");
        cluster.cutOff(old, cluster.followers());
        try (Jangada client = Jangada.connect(pinned.toString(), SHORT)) {
            // If the old leader names the other masters, the new leader answers. The old leader itself never answers.
            Optional<String> acknowledged = answerIfLed(() -> client.submit(job).id());
            acknowledged.ifPresent(id -> assertThat(named("pinned")).hasSize(1));
            JobHandle accepted = cluster.submit(job);
            acknowledged.ifPresent(id -> assertThat(id).isEqualTo(accepted.id()));
            RUNS.awaitSame("pinned", accepted);
            answerIfLed(() -> client.jobs(0))
                    .ifPresent(
                            jobs -> assertThat(jobs).extracting(JobStatus::id).contains(accepted.id()));
            cluster.heal();
            cluster.awaitHealthy();
            assertThat(client.submit(job).id()).isEqualTo(accepted.id());
            assertThat(named("pinned")).hasSize(1);
        }
    }

    private static <T> Optional<T> answerIfLed(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (JangadaException e) {
            assertThat(e).matches(JangadaException::retryable);
            return Optional.empty();
        }
    }

    /** Returns a jar of 3 MiB, which is uploaded in many chunks. */
    private static Path largeJar() throws IOException {
        Path jar = cluster.data().resolve("large.jar");
        byte[] ballast = new byte[3 << 20];
        new Random(3).nextBytes(ballast);
        String entry = GeneratedWords.class.getName().replace('.', '/') + ".class";
        try (InputStream bytes = GeneratedWords.class.getClassLoader().getResourceAsStream(entry);
                OutputStream file = Files.newOutputStream(jar);
                ZipOutputStream zip = new ZipOutputStream(file)) {
            zip.putNextEntry(new ZipEntry(entry));
            Objects.requireNonNull(bytes).transferTo(zip);
            zip.putNextEntry(new ZipEntry("ballast"));
            zip.write(ballast);
        }
        return jar;
    }

    private static Process client(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                JangadaCommand.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static long arriving(String master) {
        Path incoming = cluster.cluster().home(master).resolve("artifacts").resolve("incoming");
        try (Stream<Path> files = Files.list(incoming)) {
            return files.count();
        } catch (IOException e) {
            throw new AssertionError("cannot list " + incoming, e);
        }
    }

    @Test
    @Tag("scenario:client-killed-in-upload")
    void clientIsKilledWhileItUploadsAJar() throws Exception {
        Path jar = largeJar();
        String leader = cluster.leader();
        Hook thirdPiece = Hook.pause("dev.jangada.master.grpc.transfer.ArtifactUpload#onNext", Position.ENTRY)
                .onTime(4);
        cluster.hook(leader, thirdPiece);
        String name = GeneratedWords.class.getName();
        Process client = client(
                "run",
                "--jar=" + jar,
                "--class=" + name,
                "--name=uploaded",
                "--output=" + RUNS.output("uploaded"),
                "--masters=" + cluster.masterAddresses());
        try {
            cluster.awaitReached(leader, thirdPiece);
            assertThat(arriving(leader)).isPositive();
        } finally {
            client.destroyForcibly().waitFor();
        }
        cluster.release(leader, thirdPiece);
        cluster.awaitThat("nothing of it is left", () -> arriving(leader) == 0);
        assertThat(named("uploaded")).isEmpty();
        JobHandle job = cluster.submit(Job.jar(jar, name)
                .output(RUNS.output("uploaded"))
                .reducers(GeneratedWords.REDUCES)
                .withoutSpeculation());
        RUNS.awaitSame("uploaded", job);
    }

    private static void assertCancelledWithoutATrace(String name, JobHandle job) {
        JobStatus end = job.watch(status -> {});
        assertThat(end.state()).isEqualTo(JobState.CANCELLED);
        assertThat(RUNS.output(name)).doesNotExist();
    }

    @Test
    @Tag("scenario:client-cancel-races-completion")
    @LongForm
    void cancelThatRacesTheEndOfAJobWinsWhollyOrNotAtAll() {
        Hook beforeReduce = Hook.pause("dev.jangada.worker.task.ReduceAttempt#run", Position.ENTRY);
        cluster.hook("w1", beforeReduce);
        JobHandle early = RUNS.start("early");
        cluster.awaitReached("w1", beforeReduce);
        early.cancel("early");
        cluster.unhook("w1");
        assertCancelledWithoutATrace("early", early);

        Hook beforePublish = Hook.pause("dev.jangada.worker.task.AttemptRunner#publish", Position.ENTRY);
        cluster.hook("w1", beforePublish);
        JobHandle late = RUNS.start("late");
        cluster.awaitReached("w1", beforePublish);
        late.cancel("late");
        cluster.unhook("w1");
        assertWhollyOrNotAtAll("late", late);

        for (int round = 1; round <= 3; round++) {
            String name = "race-" + round;
            JobHandle job = RUNS.start(name);
            cancelAtTheFirstReduce(job);
            assertWhollyOrNotAtAll(name, job);
        }
    }

    private static void assertWhollyOrNotAtAll(String name, JobHandle job) {
        if (job.watch(status -> {}).state() == JobState.SUCCEEDED) {
            RUNS.awaitSame(name, job);
        } else {
            assertCancelledWithoutATrace(name, job);
        }
    }

    private static void cancelAtTheFirstReduce(JobHandle job) {
        cluster.awaitThat("a reduce is done", () -> GeneratedRuns.committed(job, Stage.REDUCE) > 0);
        try {
            job.cancel("in the race");
        } catch (RefusedException tooLate) {
            assertThat(tooLate.reason()).isEqualTo(RefusedException.Reason.WRONG_STATE);
        }
    }

    @Test
    @Tag("scenario:client-watch-five-failovers")
    void watchGoesThroughFiveFailoversAndNeverBack() {
        JobHandle job = RUNS.startGated("watched");
        List<JobStatus> seen = Collections.synchronizedList(new ArrayList<>());
        CompletableFuture<JobStatus> watched = CompletableFuture.supplyAsync(() -> job.watch(seen::add), background);
        for (int failover = 1; failover <= 5; failover++) {
            int before = job.status().failovers();
            String leader = cluster.leader();
            cluster.kill(leader);
            cluster.awaitThat("the job is led by another", () -> job.status().failovers() > before);
            cluster.start(leader);
            cluster.awaitHealthy();
        }
        RUNS.openGate("watched");
        RUNS.awaitSame("watched", job);
        assertThat(watched.join().state()).isEqualTo(JobState.SUCCEEDED);
        assertThat(watched.join().failovers()).isGreaterThanOrEqualTo(5);
        assertThat(seen).extracting(status -> status.attempts().started()).isSorted();
        // On an overloaded machine the worker may be fenced, and progress then does decrease.
        assertThat(seen.stream().takeWhile(status -> status.attempts().lost() == 0))
                .extracting(JobStatus::progress)
                .isSorted();
        assertThat(seen).extracting(JobStatus::failovers).isSorted();
        assertThat(seen).last().matches(JobStatus::isTerminal);
    }
}
