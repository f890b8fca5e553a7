package dev.jangada.integration.smoke;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.MastersStatus;
import dev.jangada.client.Stage;
import dev.jangada.client.StageProgress;
import dev.jangada.client.WorkerStatus;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.integration.jobs.GatedWordCount;
import dev.jangada.integration.support.DefaultCluster;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.integration.support.Outputs;
import dev.jangada.security.LoginToken;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows the product. The Java client submits jobs to three masters and two workers with the default settings. The tests
 * kill the leader and a worker, check the output and the cost, and read what the console reports.
 */
@Tag("processes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterSmokeIT {
    private static final int MEBIBYTE = 1 << 20;

    /** The input has one more map task, which waits at the gate. */
    private static final int MAPS_BEFORE_THE_GATE = 3;

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;

    private static DefaultCluster cluster;
    private static Jangada jangada;
    private static JobStatus undisturbed;

    @RegisterExtension
    static final AfterTestExecutionCallback PRINT_LOGS = test -> {
        if (test.getExecutionException().isPresent()) {
            cluster.printLogs();
        }
    };

    @BeforeAll
    static void runWithoutFaults() throws IOException {
        cluster = new DefaultCluster(directory);
        cluster.start();
        jangada = cluster.connect();
        writeText();
        open("undisturbed");
        undisturbed = jangada.submit(count("undisturbed")).await(Timeouts.LONG);
    }

    @AfterAll
    static void stop() {
        cluster.processes().stop();
        if (jangada != null) {
            jangada.close();
        }
    }

    @Test
    @Order(1)
    void javaClientRunsAJob() throws IOException {
        cluster.assertNodesHaveTheDefaults();
        assertThat(Outputs.counts(directory.resolve("undisturbed")))
                .isEqualTo(Outputs.countsOf(Files.readAllBytes(text())));
    }

    @Test
    void newLeaderRepeatsNoTask() throws Exception {
        JobHandle job = submitAndAwaitGate("leader-killed");
        // An overloaded machine causes further elections, which must not cost an attempt either.
        int failovers = job.status().failovers();
        double term = metric("jangada_raft_term");
        String killed = leader();

        cluster.command("kill", killed);
        await().atMost(Timeouts.LONG).until(() -> job.status().failovers() > failovers);
        assertThat(committedMaps(job)).isEqualTo(MAPS_BEFORE_THE_GATE);
        JobStatus end = finishWithTheSameOutput(job, "leader-killed");

        assertThat(end.attempts().started()).isEqualTo(undisturbed.attempts().started());
        assertThat(job.explain().findings())
                .anyMatch(finding -> finding.contains(end.failovers() == 1 ? killed : "elections in total"));
        OperatorSession.soon().untilAsserted(() -> {
            assertThat(metric("jangada_raft_is_leader")).isEqualTo(1);
            assertThat(metric("jangada_raft_term")).isGreaterThan(term);
            assertThat(subjectsOfEvents("ELECTION")).contains("master/" + killed, "master/" + leader());
        });
    }

    /** Comes last, because it leaves the cluster with one worker. */
    @Test
    @Order(Integer.MAX_VALUE)
    void onlyTheTasksOfAKilledWorkerRunAgain() throws Exception {
        JobHandle job = submitAndAwaitGate("worker-killed");
        WorkerStatus killed = jangada.workers().stream()
                .max(Comparator.comparingInt(WorkerStatus::outputs))
                .orElseThrow();
        assertThat(killed.outputs()).isPositive();

        cluster.command("kill", killed.id());
        // Until the leader notices the loss, it could give the worker further tasks.
        String lost = "jangada_worker_lost{worker=\"" + killed.id() + "\"}";
        OperatorSession.soon().untilAsserted(() -> assertThat(metric(lost)).isEqualTo(1));
        JobStatus end = finishWithTheSameOutput(job, "worker-killed");

        assertThat(end.attempts().started() - undisturbed.attempts().started())
                .as("the further attempts after the loss of %s", killed)
                .isEqualTo(killed.outputs() + killed.liveAttempts());
        OperatorSession.soon().untilAsserted(() -> {
            assertThat(metric("jangada_workers_active")).isEqualTo(1);
            assertThat(subjectsOfEvents("WORKER_LOST")).contains("worker/" + killed.id());
        });
    }

    private static Path text() {
        return directory.resolve("text.txt");
    }

    /** Writes about 4 MiB of text, enough for four map tasks. The last line waits at the gate. */
    private static void writeText() throws IOException {
        Random random = new Random(17);
        StringBuilder text = new StringBuilder();
        while (text.length() < 4 * MEBIBYTE - 100_000) {
            text.append("word")
                    .append((int) Math.abs(random.nextGaussian() * 500))
                    .append(random.nextInt(8) == 0 ? '\n' : ' ');
        }
        Files.writeString(text(), text.append("\n@gate\n"));
    }

    /** The name is that of the job's output and of its gate. */
    private static Job count(String name) {
        return Job.of(GatedWordCount.class)
                .input(text())
                .output(directory.resolve(name))
                .reducers(3)
                .withoutSpeculation() // The tests count attempts.
                .arg("gate", cluster.gates().resolve(name).toString());
    }

    private static void open(String gate) throws IOException {
        Files.createFile(cluster.gates().resolve(gate));
    }

    private static JobHandle submitAndAwaitGate(String name) {
        JobHandle job = jangada.submit(count(name));
        await().atMost(Timeouts.LONG)
                .until(() -> committedMaps(job) == MAPS_BEFORE_THE_GATE
                        && job.status().attempts().live() > 0);
        return job;
    }

    private static int committedMaps(JobHandle job) {
        return job.status().stages().stream()
                .filter(progress -> progress.stage() == Stage.MAP)
                .mapToInt(StageProgress::committed)
                .sum();
    }

    private static JobStatus finishWithTheSameOutput(JobHandle job, String name) throws IOException {
        open(name);
        JobStatus end = job.await(Timeouts.LONG);
        assertThat(Outputs.parts(directory.resolve(name))).isEqualTo(Outputs.parts(directory.resolve("undisturbed")));
        return end;
    }

    private static String leader() {
        return OperatorSession.soon()
                .until(
                        () -> jangada.masters()
                                .leader()
                                .map(MastersStatus.Master::id)
                                .orElse(""),
                        id -> !id.isEmpty());
    }

    /** Returns the value of a series of the leader, or NaN if it has none. */
    private static double metric(String series) throws Exception {
        return askConsole("/metrics")
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElse(Double.NaN);
    }

    private static List<String> subjectsOfEvents(String kind) throws Exception {
        List<String> subjects = new ArrayList<>();
        for (JsonNode event :
                OperatorSession.JSON.readTree(askConsole("/v1/events")).path("events")) {
            if (event.path("kind").asText().equals(kind)) {
                subjects.add(event.path("subject").asText());
            }
        }
        return subjects;
    }

    private static String askConsole(String path) throws Exception {
        String leader = leader();
        String address = cluster.processes().layout().masters().stream()
                .filter(master -> master.id().equals(leader))
                .findFirst()
                .orElseThrow()
                .http();
        String login = LoginToken.of(MasterAddresses.parse(cluster.masters())
                .security()
                .credentials()
                .orElseThrow());
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                .header("Authorization", "Bearer " + login)
                .timeout(Timeouts.MEDIUM)
                .build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
