package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.integration.jobs.ExitingJob;
import dev.jangada.integration.jobs.ThrowingJob;
import dev.jangada.integration.support.DefaultCluster;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.Parts;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests jobs on a {@link DefaultCluster} with the sandbox. {@code ClusterSmokeIT} kills the processes of one. */
@Tag("processes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterIT {
    @TempDir
    private static Path directory;

    private static String masters = "";

    private static DefaultCluster cluster;

    /** Writes the start time and the options of its JVM, and whether it can see the file {@code secret}. */
    @SuppressCheck(Check.HOST)
    public static final class EnvironmentProbe implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            String secret = job.arguments().string("secret");
            job.generate(1)
                    .map(task -> {
                        RuntimeMXBean jvm = ManagementFactory.getRuntimeMXBean();
                        return jvm.getStartTime() + "\t" + Files.exists(Path.of(secret)) + "\t"
                                + jvm.getInputArguments();
                    })
                    .writeText();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        Tool.BUBBLEWRAP.require();
        String script = "bwrap --unshare-user --unshare-pid --ro-bind / / --proc /proc true";
        ExternalCommand trial = ExternalCommand.run(new ProcessBuilder("sh", "-c", script));
        assumeTrue(trial.code() == 0, "bubblewrap does not work here: " + trial.out());
        cluster = new DefaultCluster(directory);
        cluster.start();
        masters = cluster.masters();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.processes().stop();
        }
    }

    /** Returns a file that only the masters and the cluster's owner may see. */
    private static Path secret() {
        return Path.of(clusterDirectory(), "security", "owner");
    }

    private static String clusterDirectory() {
        return cluster.directory().toString();
    }

    /** A JVM records its start time within its first milliseconds of CPU time. */
    private static boolean isStartedJvm(ProcessHandle process) {
        return process.info().command().orElse("").endsWith("/java")
                && process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() > 200;
    }

    /** Comes first, because the only children of a new worker are its spare executors. */
    @Test
    @Order(1)
    void jobRunsInAnExecutorWithTheDefaults() throws IOException {
        cluster.assertNodesHaveTheDefaults();
        for (String worker : cluster.processes().layout().workers()) {
            await().atMost(Timeouts.MEDIUM)
                    .until(() -> cluster.process(worker).descendants().anyMatch(ClusterIT::isStartedJvm));
        }
        long submitted = System.currentTimeMillis();
        Path output = directory.resolve("environment");
        try (Jangada jangada = cluster.connect()) {
            jangada.submit(Job.of(EnvironmentProbe.class)
                            .arg("secret", secret().toString())
                            .output(output))
                    .await(Timeouts.LONG);
        }

        List<String> seen =
                List.of(Files.readString(output.resolve("part-m-00000")).split("\t"));
        assertThat(Long.parseLong(seen.get(0)) < submitted)
                .as("whether it got a spare, whose mounts are not those of the job")
                .isFalse();
        assertThat(secret()).exists();
        assertThat(seen.get(1)).as("whether the job sees the cluster's keys").isEqualTo("false");
        assertThat(seen.get(2))
                .contains("-Xmx")
                .doesNotContain(DefaultCluster.OPTIONS_OF_THE_BUILD)
                .doesNotContain("TieredStopAtLevel");
    }

    @Test
    void jobWithSeveralStepsMatchesItsReference() throws IOException {
        Path examples = ExternalCommand.PROJECT.resolve("examples");
        Path output = directory.resolve("top-urls");
        try (Jangada jangada = cluster.connect()) {
            JobStatus end = jangada.submit(Job.builtIn("top-urls")
                            .input(examples.resolve("data/visits.tsv"))
                            .arg("top", "3")
                            .reducers(2) // Such a small input would otherwise run as one task.
                            .output(output))
                    .await(Timeouts.LONG);

            assertThat(end.steps().orElseThrow().number()).isGreaterThan(1);
            assertThat(end.attempts().failed()).isZero();
        }
        assertThat(Parts.of(output).values().stream().flatMap(String::lines))
                .containsExactlyInAnyOrderElementsOf(
                        Files.readAllLines(examples.resolve("reference/expected/top-urls")));
    }

    @Test
    void scriptJobRunsInTheSandbox() throws IOException {
        Path text = Files.writeString(directory.resolve("script.txt"), "b\na\nb\n");
        Path output = directory.resolve("script");
        String mapper = "cat; if [ -e '" + secret() + "' ]; then echo visible; else echo hidden; fi";

        cluster.jangada(
                "stream",
                text.toString(),
                "--mapper",
                mapper,
                "--reducer",
                "uniq",
                "--reduce-tasks",
                "2",
                "--output",
                output.toString(),
                "--masters",
                masters);

        assertThat(Parts.of(output).values().stream().flatMap(String::lines).map(String::strip))
                .containsExactlyInAnyOrder("a", "b", "hidden");
    }

    @Test
    @LongForm
    @Tag("scenario:code-exits")
    void codeThatEndsItsJvmFailsItsJobAlone() throws IOException {
        Path text = Files.writeString(directory.resolve("short.txt"), "1\n");
        try (Jangada jangada = cluster.connect()) {
            JobStatus end = jangada.submit(Job.of(ExitingJob.class)
                            .input(text)
                            .output(directory.resolve("exited"))
                            .attempts(2))
                    .watch(status -> {}, Timeouts.LONG);
            assertThat(end.state()).isEqualTo(JobState.FAILED);
            assertThat(end.reason()).contains("exit");
            assertThat(directory.resolve("exited")).doesNotExist();
            assertThat(jangada.workers())
                    .filteredOn(worker -> worker.attached())
                    .isNotEmpty();
        }
    }

    @Test
    @Tag("scenario:code-throws")
    void failureReportsInputOffsetAndLog() throws IOException {
        Path text = Files.writeString(directory.resolve("numbers.txt"), "1\n2\nthree\n");
        try (Jangada jangada = cluster.connect()) {
            JobHandle job = jangada.submit(Job.of(ThrowingJob.class)
                    .input(text)
                    .output(directory.resolve("thrown"))
                    .attempts(1));
            TestTerminal console = new TestTerminal();
            assertThat(console.run("jobs", "watch", job.id(), "--masters", masters))
                    .isEqualTo(ExitCode.FAILED);
            assertThat(console.err())
                    .contains("numbers.txt", "three", "about to parse three", "jangada jobs explain " + job.id())
                    .doesNotContain("\tat ");
            assertThat(directory.resolve("thrown")).doesNotExist();
        }
    }

    @Test
    void killedNodesRestartWithTheDefaults() {
        for (String node : List.of("m1", "w1")) {
            cluster.command("kill", node);
            cluster.command("restart", node);
        }

        assertThat(cluster.command("status")).doesNotContain("STOPPED");
        cluster.assertNodesHaveTheDefaults();
        try (Jangada jangada = cluster.connect()) {
            await().atMost(Timeouts.MEDIUM)
                    .untilAsserted(() -> assertThat(jangada.masters().masters()).allSatisfy(master -> {
                        assertThat(master.role()).isIn("LEADER", "FOLLOWER");
                        assertThat(master.appliedIndex()).isNotNegative();
                    }));
        }
    }

    @Test
    void directoryInUseGivesOneClearMessage() {
        String node = Path.of(clusterDirectory(), "nodes", "w2").toString();
        TestTerminal console = new TestTerminal();
        assertThat(console.run("worker", "--security=none", "--id", "w2", "--directory", node, "--masters", masters))
                .isEqualTo(ExitCode.FAILED);
        assertThat(console.err()).contains(node).doesNotContain("\tat ");
    }

    @Test
    void workerOfAnotherClusterGivesOneClearMessage() throws IOException {
        Path node = Files.createDirectories(directory.resolve("stray"));
        String marker = Files.readString(Path.of(clusterDirectory(), "nodes", "w1", "worker.marker"));
        Files.writeString(
                node.resolve("worker.marker"),
                marker.replaceAll("(?m)^worker=.*$", "worker=w9").replaceAll("(?m)^cluster=.*$", "cluster=elsewhere"));
        TestTerminal console = new TestTerminal();
        assertThat(console.run(
                        "worker",
                        "--security="
                                + new CertificateAuthority(Path.of(clusterDirectory(), "security"))
                                        .issue(
                                                "worker/w9",
                                                List.of(),
                                                Duration.ofDays(1),
                                                directory.resolve("w9.keys")),
                        "--id",
                        "w9",
                        "--directory",
                        node.toString(),
                        "--masters",
                        masters))
                .isEqualTo(ExitCode.FAILED);
        assertThat(console.err())
                .contains("Worker w9 cannot join these masters", "elsewhere", "new directory")
                .doesNotContain("\tat ");
    }

    @Test
    @Tag("scenario:master-foreign-disk")
    void masterOnTheDataOfAnotherClusterGivesOneClearMessage() throws IOException {
        Path node = directory.resolve("strayed-master");
        String group = "m9=127.0.0.1:1/127.0.0.1:2/127.0.0.1:3";
        Files.createDirectories(node);
        Files.copy(Path.of(clusterDirectory(), "nodes", "m1", "identity"), node.resolve("identity"));
        TestTerminal console = new TestTerminal();
        assertThat(console.run(
                        "master",
                        "--security=none",
                        "--id",
                        "m9",
                        "--directory",
                        node.toString(),
                        "--group",
                        group,
                        "--cluster-id",
                        "elsewhere"))
                .isEqualTo(ExitCode.FAILED);
        assertThat(console.err()).contains("elsewhere").doesNotContain("\tat ");
    }

    @Test
    void startOfARunningClusterChangesNothing() {
        TestTerminal console = new TestTerminal();
        assertThat(console.run("cluster", "start", "--dir", clusterDirectory()))
                .as(console.err())
                .isZero();
        assertThat(console.out().strip()).isEqualTo(masters);
        assertThat(console.err()).contains("is already running");
        TestTerminal other = new TestTerminal();
        assertThat(other.run("cluster", "start", "--dir", clusterDirectory(), "--master-count", "5"))
                .isEqualTo(ExitCode.FAILED);
        assertThat(other.err()).contains("has 3 masters");
    }
}
