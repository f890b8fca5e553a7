package dev.jangada.chaos.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.OutputPart;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Cuts links and fills a disk on separate hosts. The workers have the default address and port. */
@LongForm
class ConnectivityIT {
    private static final int PAGES = 20_000;
    private static final int REDUCERS = 4;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;

    private static TestBedCluster cluster;
    private static Jangada client;

    @BeforeAll
    static void start() throws IOException {
        TestBedRequirement.check();
        cluster = TestBedCluster.create(directory, new LocalCluster.Size(3, 2, 2, "process"));
        cluster.start();
        client = Jangada.connect(cluster.masterAddresses());
        Random random = new Random(29);
        StringBuilder links = new StringBuilder();
        for (int i = 0; i < 5 * PAGES; i++) {
            links.append("p%d\tp%d\n".formatted(i % PAGES, random.nextInt(PAGES)));
        }
        Files.writeString(cluster.data().resolve("links"), links);
        assertThat(pageRank("undisturbed").await(Timeouts.LONG).state()).isEqualTo(JobState.SUCCEEDED);
    }

    @AfterEach
    void heal() throws IOException {
        cluster.bed().heal();
        await().atMost(Timeouts.LONG).until(() -> cluster.jangada("status").exitCode() == 0);
    }

    @AfterAll
    static void stop() throws IOException {
        if (client != null) {
            client.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    private static JobHandle pageRank(String output) {
        return client.submit(Job.builtIn("pagerank")
                .input(cluster.data().resolve("links"))
                .output(cluster.data().resolve(output))
                .arg("iterations", "6")
                .arg("tolerance", "0")
                .reducers(REDUCERS));
    }

    private static JobStatus awaitSameOutput(JobHandle job, String output) {
        JobStatus status = job.await(Timeouts.LONG);
        assertThat(status.state()).isEqualTo(JobState.SUCCEEDED);
        assertThat(status.parts()).hasSize(REDUCERS);
        for (OutputPart part : status.parts()) {
            String name = part.name();
            assertThat(cluster.data().resolve(output).resolve(name))
                    .hasSameBinaryContentAs(
                            cluster.data().resolve("undisturbed").resolve(name));
        }
        System.out.println(output + ": " + status.duration().orElseThrow() + ", " + status.attempts());
        return status;
    }

    private static int losses() {
        return client.workers().stream()
                .mapToInt(worker -> worker.recentLosses())
                .sum();
    }

    private static void awaitOutput(String command, String... expected) {
        await().atMost(Timeouts.LONG)
                .untilAsserted(() -> assertThat(
                                cluster.jangada(command.split(" ")).output().replaceAll("\\s+", " "))
                        .contains(expected));
    }

    @Test
    void jobEndsOnOneSideOfACutBetweenWorkers() throws IOException {
        int earlierLosses = losses(); // Other tests cut workers from the leader of this cluster.
        JobHandle job = pageRank("cut");
        await().atMost(Timeouts.LONG)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> job.status().steps().map(JobStatus.Steps::number).orElse(0) >= 4);
        cluster.bed().cut("w1", List.of("w2"));

        awaitSameOutput(job, "cut");
        String pair = "w1 cannot reach w2 at " + cluster.host("w2").address() + ":7200";
        awaitOutput("status", "DEGRADED", pair);
        // The event names the direction whose probe failed first.
        await().atMost(Timeouts.LONG)
                .untilAsserted(
                        () -> assertThat(cluster.jangada("events").output().replaceAll("\\s+", " "))
                                .containsPattern("(w1 cannot reach w2|w2 cannot reach w1) at"));
        awaitOutput("jobs explain --details " + job.id(), "is cut off from");
        assertThat(losses()).as("the suspicions of workers").isEqualTo(earlierLosses);

        heal();
        JobHandle healed = pageRank("healed");
        await().atMost(Timeouts.LONG)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> client.workers().stream().allMatch(worker -> worker.liveAttempts() > 0));
        assertThat(awaitSameOutput(healed, "healed").attempts().failed()).isZero();
    }

    @Test
    void workerWithAFullDiskGetsNoTasks() throws IOException {
        cluster.host("w1").fillDisk();
        try {
            awaitOutput("status", "The disk of worker w1 is full");
            assertThat(awaitSameOutput(pageRank("full"), "full").attempts().failed())
                    .isZero();
        } finally {
            cluster.host("w1").freeDisk();
        }
    }

    @Test
    void workersThatCannotReachTheLeaderOrAFollowerAreReported() throws IOException {
        String leader = cluster.health().roles().leader().orElseThrow();
        String follower = leader.equals("m1") ? "m2" : "m1";
        cluster.bed().cut("w1", List.of(follower));
        cluster.bed().cut("w2", List.of(leader));

        awaitOutput(
                "status",
                "DEGRADED",
                "w1 cannot reach master " + follower,
                "w2 cannot reach master " + leader,
                ":7102");
    }
}
