package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.api.HostDependent;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.MastersStatus;
import dev.jangada.client.Stage;
import dev.jangada.client.StageProgress;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.integration.jobs.ExitingJob;
import dev.jangada.integration.jobs.GatedWordCount;
import dev.jangada.integration.jobs.ThrowingJob;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.Outputs;
import dev.jangada.integration.support.Parts;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests jobs on three masters and two workers, while some of these processes are killed.
 *
 * <p>Other clusters in tests trade some defaults for a fast start. This one is what a user gets from {@code jangada
 * cluster start}: certificates, the sandbox, spare executors, and only the JVM options of the launcher.
 */
@Tag("processes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterIT {
    private static final int MEBIBYTE = 1 << 20;

    /** Parts of the options in the build's property {@code test.jvm} that the launcher never sets. */
    private static final String[] OPTIONS_OF_THE_BUILD = {
        "BytecodeVerification", "CompileThresholdScaling=", "ArchiveRelocationMode"
    };

    @TempDir
    private static Path directory;

    private static String masters = "";

    private static boolean hasSandbox;

    /** Writes the start time and the options of its JVM, and whether it can see the file {@code secret}. */
    @HostDependent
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
        Files.createDirectory(gates());
        String script = "bwrap --unshare-user --unshare-pid --ro-bind / / --proc /proc true";
        hasSandbox = ExternalCommand.run(new ProcessBuilder("sh", "-c", script)).code() == 0;
        if (!hasSandbox) {
            System.err.println(
                    "WARNING: THE SANDBOX IS NOT TESTED, because bubblewrap is missing or does not work here");
        }
        cluster("start", "--master-count", "3", "--worker-count", "2", "--slots", "4");
        masters = processes().masters();
    }

    @AfterAll
    static void stop() {
        processes().stop();
    }

    private static Jangada connect() {
        return Jangada.connect(masters);
    }

    private static LocalCluster processes() {
        return LocalCluster.open(Path.of(clusterDirectory()), line -> {});
    }

    /** Returns a file that only the masters and the cluster's owner may see. */
    private static Path secret() {
        return Path.of(clusterDirectory(), "security", "owner");
    }

    /** Returns the only directory that jobs may read besides their inputs. */
    private static Path gates() {
        return directory.resolve("gates");
    }

    private static String clusterDirectory() {
        return directory.resolve("cluster").toString();
    }

    private static String cluster(String verb, String... more) {
        return jangada(Stream.concat(Stream.of("cluster", verb, "--dir", clusterDirectory()), Stream.of(more))
                .toArray(String[]::new));
    }

    /** Runs the launcher without the settings of the build, and returns its standard output. */
    private static String jangada(String... arguments) {
        List<String> line = new ArrayList<>(
                List.of(ExternalCommand.PROJECT.resolve("bin/jangada").toString()));
        line.addAll(List.of(arguments));
        Path errors = directory.resolve("errors");
        ProcessBuilder command = new ProcessBuilder(line).redirectError(errors.toFile());
        command.environment()
                .keySet()
                .removeIf(name -> name.startsWith("JANGADA_") && !name.equals("JANGADA_JAVA_HOME"));
        command.environment().put("JANGADA_ALLOW_READ", gates().toString());
        try {
            Process process = command.start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.onExit().join().exitValue())
                    .as(Files.readString(errors))
                    .isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ProcessHandle process(String node) {
        return processes().pid(node).flatMap(ProcessHandle::of).orElseThrow();
    }

    /** A JVM records its start time within its first milliseconds of CPU time. */
    private static boolean isStartedJvm(ProcessHandle process) {
        return process.info().command().orElse("").endsWith("/java")
                && process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() > 200;
    }

    /** Checks the defaults of each node, including those that a test has restarted. */
    private static void assertNodesHaveTheDefaults() {
        assertThat(MasterAddresses.parse(masters).security().credentials()).isPresent();
        for (String node : processes().layout().names()) {
            assertThat(process(node).info().commandLine().orElseThrow())
                    .contains("-Djangada.launcher=", "--security " + Path.of(clusterDirectory(), "security"))
                    .doesNotContain(OPTIONS_OF_THE_BUILD);
        }
    }

    /** Comes first, because the only children of a new worker are its spare executors. */
    @Test
    @Order(1)
    void jobRunsInAnExecutorWithTheDefaults() throws IOException {
        assertNodesHaveTheDefaults();
        for (String worker : processes().layout().workers()) {
            await().atMost(Timeouts.MEDIUM)
                    .until(() -> process(worker).descendants().anyMatch(ClusterIT::isStartedJvm));
        }
        long submitted = System.currentTimeMillis();
        Path output = directory.resolve("environment");
        try (Jangada jangada = connect()) {
            jangada.submit(Job.of(EnvironmentProbe.class)
                            .arg("secret", secret().toString())
                            .output(output))
                    .await(Timeouts.LONG);
        }

        List<String> seen =
                List.of(Files.readString(output.resolve("part-m-00000")).split("\t"));
        assertThat(Long.parseLong(seen.get(0)) < submitted)
                .as("whether it got a spare, whose mounts are not those of the job")
                .isEqualTo(!hasSandbox);
        assertThat(secret()).exists();
        assertThat(seen.get(1)).as("whether the job sees the cluster's keys").isEqualTo(String.valueOf(!hasSandbox));
        assertThat(seen.get(2))
                .contains("-Xmx")
                .doesNotContain(OPTIONS_OF_THE_BUILD)
                .doesNotContain("TieredStopAtLevel");
    }

    @Test
    void jobWithSeveralStepsMatchesItsReference() throws IOException {
        Path examples = ExternalCommand.PROJECT.resolve("examples");
        Path output = directory.resolve("top-urls");
        try (Jangada jangada = connect()) {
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

    /** The commands need only a shell, so that the test runs on every machine. */
    @Test
    void scriptJobRunsInTheSandbox() throws IOException {
        Path text = Files.writeString(directory.resolve("script.txt"), "b\na\nb\n");
        Path output = directory.resolve("script");
        String mapper = "cat; if [ -e '" + secret() + "' ]; then echo visible; else echo hidden; fi";

        jangada(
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
                .containsExactlyInAnyOrder("a", "b", hasSandbox ? "hidden" : "visible");
    }

    /** Writes about 4 MiB of text, enough for four map tasks. The last line waits at the gate. */
    private static Path text(String name) throws IOException {
        Random random = new Random(17);
        StringBuilder text = new StringBuilder();
        while (text.length() < 4 * MEBIBYTE - 100_000) {
            text.append("word")
                    .append((int) Math.abs(random.nextGaussian() * 500))
                    .append(random.nextInt(8) == 0 ? '\n' : ' ');
        }
        text.append("\n@gate\n");
        return Files.writeString(directory.resolve(name), text);
    }

    private static Job count(Path text, String output, Path gate) {
        return Job.of(GatedWordCount.class)
                .input(text)
                .output(directory.resolve(output))
                .reducers(3)
                .withoutSpeculation() // The test counts attempts.
                .arg("gate", gate.toString());
    }

    private static int committed(JobStatus status, Stage stage) {
        return status.stages().stream()
                .filter(progress -> progress.stage() == stage)
                .mapToInt(StageProgress::committed)
                .sum();
    }

    @Test
    void jobSurvivesTheLossOfItsLeaderAndOfAWorkerWithTheSameOutput() throws IOException {
        Path text = text("text.txt");
        Path open = Files.createFile(gates().resolve("open"));
        Path gate = gates().resolve("gate");
        try (Jangada jangada = connect()) {
            JobStatus undisturbed = jangada.run(count(text, "undisturbed", open));
            assertThat(Outputs.counts(directory.resolve("undisturbed")))
                    .isEqualTo(Outputs.countsOf(Files.readAllBytes(text)));

            JobHandle job = jangada.submit(count(text, "disturbed", gate));
            await().atMost(Timeouts.LONG).until(() -> committed(job.status(), Stage.MAP) == 3);
            // An overloaded machine causes further elections, which must not cost an attempt either.
            int failovers = job.status().failovers();
            String leader =
                    jangada.masters().leader().map(MastersStatus.Master::id).orElseThrow();
            cluster("kill", leader);
            await().atMost(Timeouts.LONG).until(() -> job.status().failovers() > failovers);
            assertThat(committed(job.status(), Stage.MAP)).isEqualTo(3);
            Files.createFile(gate);
            JobStatus end = job.await(Timeouts.LONG);

            assertThat(Outputs.parts(directory.resolve("disturbed")))
                    .isEqualTo(Outputs.parts(directory.resolve("undisturbed")));
            assertThat(end.attempts().started())
                    .isEqualTo(undisturbed.attempts().started());
            assertThat(job.explain().findings())
                    .anyMatch(finding -> finding.contains(end.failovers() == 1 ? leader : "elections in total"));
            cluster("restart", leader);
            assertThat(cluster("status")).doesNotContain("STOPPED");
            assertNodesHaveTheDefaults();
            assertThat(jangada.masters().masters()).allSatisfy(master -> {
                assertThat(master.role()).isIn("LEADER", "FOLLOWER");
                assertThat(master.appliedIndex()).isNotNegative();
            });
        }
    }

    @Test
    @Tag("nightly")
    void onlyTheOutputsOfALostWorkerAreRecomputed() throws IOException {
        Path text = text("text2.txt");
        Path gate = gates().resolve("gate2");
        try (Jangada jangada = connect()) {
            JobHandle job = jangada.submit(count(text, "worker-lost", gate));
            await().atMost(Timeouts.LONG).until(() -> committed(job.status(), Stage.MAP) == 3);
            cluster("kill", "w1");
            Files.createFile(gate);
            job.await(Timeouts.LONG);
            assertThat(Outputs.counts(directory.resolve("worker-lost")))
                    .isEqualTo(Outputs.countsOf(Files.readAllBytes(text)));
            cluster("restart", "w1");
        }
    }

    @Test
    @Tag("nightly")
    @Tag("scenario:code-exits")
    void codeThatEndsItsJvmFailsItsJobAlone() throws IOException {
        Path text = Files.writeString(directory.resolve("short.txt"), "1\n");
        try (Jangada jangada = connect()) {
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
        try (Jangada jangada = connect()) {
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
