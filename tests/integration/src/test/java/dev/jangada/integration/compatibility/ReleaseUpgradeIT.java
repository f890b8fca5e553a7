package dev.jangada.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.Stage;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.core.LogFormat;
import dev.jangada.integration.support.Outputs;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.ListEventsRequest;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.WorkerInfo;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a cluster with default settings from one installation to another while a job runs, as
 * {@code docs/operations/routines/upgrade.md} describes.
 *
 * <p>The system properties {@code upgrade.from} and {@code upgrade.to} name the directories of the installations. By
 * default both are copies of this build, and the second reports the next version.
 */
@LongForm
@Tag("processes")
class ReleaseUpgradeIT {
    private static final int SLOTS = 2;
    private static final List<String> WORKERS = List.of("w1", "w2");
    private static final Set<Integer> ALL_TASKS =
            IntStream.range(0, TaskGate.TASKS).boxed().collect(Collectors.toSet());

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Path oldHome;
    private Path newHome;
    private String masters = "";

    @BeforeEach
    void install() throws Exception {
        String from = System.getProperty("upgrade.from", "");
        String to = System.getProperty("upgrade.to", "");
        oldHome = from.isEmpty() ? Installations.ofThisBuild(directory.resolve("old")) : Path.of(from);
        if (from.isEmpty()) {
            Installations.skipTraining(oldHome);
        }
        jangada(oldHome, "--prepare"); // Otherwise the training would go on in the background after the test.
        newHome = to.isEmpty() ? Installations.ofThisBuild(directory.resolve("new")) : Path.of(to);
        if (to.isEmpty()) {
            Installations.restamp(newHome, next(version(oldHome)));
            Installations.skipTraining(newHome);
        }
        jangada(newHome, "--prepare");
    }

    /** Increments the last number of a version. */
    private static String next(String version) {
        String number = version.replaceFirst(".*?(\\d+)\\D*$", "$1");
        return version.replaceFirst("\\d+(?=\\D*$)", String.valueOf(Integer.parseInt(number) + 1));
    }

    @AfterEach
    void stopCluster() throws Exception {
        if (Files.exists(directory.resolve("cluster"))) {
            jangada(oldHome, "cluster", "stop", "--dir", directory.resolve("cluster"));
        }
    }

    /** Runs the command of an installation without the settings that the build gives to other tests. */
    private String jangada(Path home, Object... words) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(home.resolve("bin/jangada").toString()));
        Stream.of(words).forEach(word -> line.add(word.toString()));
        Path errors = directory.resolve("errors");
        ProcessBuilder builder = new ProcessBuilder(line).redirectError(errors.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("JANGADA_"));
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor())
                .as("%s: %s", line, Files.readString(errors))
                .isZero();
        return out.strip();
    }

    private String version(Path home) throws Exception {
        return jangada(home, "--version").replaceFirst("(?s)^\\D*(\\S+).*", "$1");
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void clusterIsUpgradedWhileAJobRuns() throws Exception {
        String oldVersion = version(oldHome);
        String newVersion = version(newHome);
        assertThat(newVersion).isNotEqualTo(oldVersion);
        String ana = startCluster();
        boolean hadGrants =
                jangadaJson("masters", "list").at("/masters/0/agreedFormat").asInt() > 1;
        if (hadGrants) {
            grantAll();
        }
        try (Jangada client = Jangada.connect(ana);
                MasterClient cluster = new MasterClient(MasterAddresses.parse(masters), Timeouts.MEDIUM);
                TaskGate open = new TaskGate();
                TaskGate gate = new TaskGate()) {
            awaitVersion(cluster, oldVersion);
            open.release(ALL_TASKS);
            assertThat(client.submit(job(open, "undisturbed"))
                            .await(Timeouts.LONG)
                            .state())
                    .isEqualTo(JobState.SUCCEEDED);

            List<JobInfo> history = cluster.jobs(10);
            List<String> events = jobEvents(cluster);
            JobHandle job = client.submit(job(gate, "upgraded"));
            upgrade(cluster, gate, job);
            awaitVersion(cluster, newVersion);
            assertThat(job.status().state()).isEqualTo(JobState.RUNNING);

            gate.release(ALL_TASKS);
            JobStatus end = job.await(Timeouts.LONG);
            assertThat(end.state()).isEqualTo(JobState.SUCCEEDED);
            assertThat(gate.starts()).as("each task ran once").containsExactlyInAnyOrderElementsOf(ALL_TASKS);
            assertThat(end.attempts().lost() + end.attempts().failed()).isZero();
            assertThat(Outputs.parts(directory.resolve("upgraded")))
                    .isNotEmpty()
                    .isEqualTo(Outputs.parts(directory.resolve("undisturbed")));
            assertThatBothClientsSee(job);
            assertThat(cluster.masterList().getMastersList())
                    .extracting(MasterInfo::getAgreedFormat)
                    .containsOnly(LogFormat.latest());
            assertThat(cluster.jobs(10).subList(1, 2))
                    .map(ReleaseUpgradeIT::summary)
                    .isEqualTo(history.stream().map(ReleaseUpgradeIT::summary).toList());
            assertThat(jobEvents(cluster)).containsAll(events).hasSizeGreaterThan(events.size());
            if (!hadGrants) {
                assertThatThrownBy(() -> client.run(job(open, "refused")))
                        .hasMessageContaining("jangada access grant everyone all");
                grantAll();
            }
            client.run(job(open, "afterwards"));
            assertThat(Outputs.parts(directory.resolve("afterwards")))
                    .isEqualTo(Outputs.parts(directory.resolve("undisturbed")));
            System.out.println("upgraded from " + oldVersion + " to " + newVersion + ": " + end.attempts());
        }
    }

    /** Starts the old release, and returns the masters as a user who is no operator names them. */
    private String startCluster() throws Exception {
        masters = jangada(
                oldHome,
                "cluster",
                "start",
                "--dir",
                directory.resolve("cluster"),
                "--master-count",
                3,
                "--worker-count",
                WORKERS.size(),
                "--slots",
                SLOTS);
        String profile = jangada(
                oldHome,
                "security",
                "issue",
                "user",
                "ana",
                "--role=submit",
                "--ca",
                directory.resolve("cluster/security"));
        return profile + "@"
                + jangadaJson("masters", "list").at("/masters/0/apiAddress").asText();
    }

    private void assertThatBothClientsSee(JobHandle job) throws Exception {
        for (Path home : List.of(oldHome, newHome)) {
            JsonNode seen = new ObjectMapper()
                    .readTree(jangada(home, "jobs", "status", job.id(), "--json", "--masters", masters));
            assertThat(seen.path("id").asText())
                    .as("the job, as the client in %s sees it", home)
                    .isEqualTo(job.id());
        }
    }

    private void grantAll() throws Exception {
        jangada(newHome, "access", "grant", "everyone", "all", "--masters", masters);
    }

    private JsonNode jangadaJson(String... words) throws Exception {
        Stream<String> line = Stream.concat(Stream.of(words), Stream.of("--json", "--masters", masters));
        return new ObjectMapper().readTree(jangada(oldHome, line.toArray()));
    }

    private static List<String> jobEvents(MasterClient cluster) {
        return cluster
                .ask(ClientGrpc.getListEventsMethod(), ListEventsRequest.getDefaultInstance())
                .getEventsList()
                .stream()
                .filter(event -> event.getFact().hasOfJob())
                .map(event -> event.getKind() + " " + event.getFact())
                .toList();
    }

    private static List<Object> summary(JobInfo job) {
        return List.of(job.getId(), job.getSubmitter(), job.getState(), job.getOutput(), job.getCountersMap());
    }

    /** Follows the routine. Some tasks finish after each of its steps. */
    private void upgrade(MasterClient cluster, TaskGate gate, JobHandle job) throws Exception {
        finishSomeTasks(gate, job);
        for (String master : leaderLast(cluster)) {
            restart(master);
            await().atMost(Timeouts.MEDIUM)
                    .until(() -> haveOneState(cluster.masterList(true).getMastersList()));
            finishSomeTasks(gate, job);
        }
        for (String worker : WORKERS) {
            drain(worker, cluster, gate);
            restart(worker);
            finishSomeTasks(gate, job);
        }
    }

    private Job job(TaskGate gate, String output) {
        return Job.of(TaskGate.Gated.class)
                .output(directory.resolve(output))
                .reducers(2)
                .arg("gate", String.valueOf(gate.port()));
    }

    /** Waits until all slots hold a task, lets those tasks finish, and waits until the masters have committed them. */
    private static void finishSomeTasks(TaskGate gate, JobHandle job) throws IOException {
        Set<Integer> tasks =
                await().atMost(Timeouts.LONG).until(gate::waiting, waiting -> waiting.size() == SLOTS * WORKERS.size());
        int finished = gate.starts().size();
        gate.release(tasks);
        await().atMost(Timeouts.MEDIUM)
                .until(() -> job.status().stages().stream()
                        .anyMatch(stage -> stage.stage() == Stage.MAP && stage.committed() >= finished));
    }

    private static List<String> leaderLast(MasterClient cluster) {
        return cluster.masterList().getMastersList().stream()
                .sorted(Comparator.comparing(master -> master.getRole().equals("LEADER")))
                .map(MasterInfo::getId)
                .toList();
    }

    private static boolean haveOneState(List<MasterInfo> masters) {
        return masters.stream()
                        .allMatch(master ->
                                master.getAlive() && !master.getStateHash().isEmpty())
                && masters.stream()
                                .map(master -> master.getAppliedIndex() + " " + master.getStateHash())
                                .distinct()
                                .count()
                        == 1;
    }

    private void restart(String process) throws Exception {
        jangada(newHome, "cluster", "restart", process, "--dir", directory.resolve("cluster"));
    }

    /** Drains a worker, and lets only its own tasks finish. The new masters answer the old command. */
    private void drain(String id, MasterClient cluster, TaskGate gate) throws Exception {
        jangada(oldHome, "workers", "drain", id, "--masters", masters);
        await().atMost(Timeouts.LONG).until(() -> {
            WorkerInfo worker = cluster.workers().stream()
                    .filter(each -> each.getId().equals(id))
                    .findFirst()
                    .orElseThrow();
            gate.release(worker.getRunningList().stream()
                    .filter(attempt -> attempt.contains("map/"))
                    .map(attempt -> Integer.valueOf(attempt.replaceFirst(".*map/(\\d+).*", "$1")))
                    .collect(Collectors.toSet()));
            return worker.getState().equals("GONE");
        });
    }

    private static void awaitVersion(MasterClient cluster, String version) {
        await().atMost(Timeouts.MEDIUM).untilAsserted(() -> {
            assertThat(cluster.masterList().getMastersList())
                    .extracting(MasterInfo::getVersion)
                    .containsExactly(version, version, version);
            assertThat(cluster.workers())
                    .extracting(worker ->
                            worker.getState() + " " + worker.getDetails().getVersion())
                    .containsExactly("ACTIVE " + version, "ACTIVE " + version);
        });
    }
}
