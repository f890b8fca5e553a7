package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobFailedException;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobHandle.ResumeOptions;
import dev.jangada.client.JobStatus;
import dev.jangada.integration.jobs.Gate;
import dev.jangada.integration.support.Outputs;
import dev.jangada.integration.support.UserShell;
import dev.jangada.s3server.S3Server;
import dev.jangada.sql.plugin.SqlJob;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.s3.client.TestStore;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tier;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.services.s3.S3Client;

/** Tests that a job reads the files that existed at its start. Its output must equal that of an undisturbed run. */
@Tag("processes")
class GrowingInputsIT {
    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(1, 1)
            .slots(1)
            .launchedWith(options -> options.withVariable("AWS_ENDPOINT_URL_S3", "http://127.0.0.1:" + TestStore.port())
                    .withVariable("AWS_REGION", "us-east-1")
                    .withVariable("AWS_ACCESS_KEY_ID", "test")
                    .withVariable("AWS_SECRET_ACCESS_KEY", "secret"));

    private static final S3Client S3 = TestStore.client();

    /** Holds the attempt that follows the first plan. */
    private static final Hook AFTER_FIRST_PLAN = Hook.pause(
                    "dev.jangada.worker.executor.process.ChildExecutor#start", Hook.Position.ENTRY)
            .onTime(2);

    enum Place {
        FILES,
        S3
    }

    /** In the short form, the tests of a rollback and of a removed object cover S3. */
    static List<Place> places() {
        return Tier.isLongForm() ? List.of(Place.values()) : List.of(Place.FILES);
    }

    /** Reads each input in a step of its own. The argument "shape" chooses a variant. */
    public static final class Counts implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            String shape = job.arguments().string("shape");
            Gate gate = new Gate(Path.of(job.arguments().string("gate")));
            DataSet<String> left = job.readText("left");
            if (shape.equals("wide")) { // The shuffle outgrows a single task.
                left = left.flatMap(Type.STRING, (line, out) -> {
                    for (int i = 0; i < 40_000; i++) {
                        out.emit(i == 0 ? line : i + line + "x".repeat(200));
                    }
                });
            } else if (shape.equals("loop")) {
                left = left.iterate(
                        2,
                        (current, loop) -> current.union(job.readText("right"))
                                .countByValue()
                                .map((line, count) -> count > 1 ? line : line + count));
            }
            DataSet<String> joined = left.countByValue()
                    .join(job.readText("right").countByValue())
                    .map((one, other) -> one + " " + other)
                    .values()
                    .countByValue()
                    .map((counts, keys) -> {
                        gate.pass();
                        return counts + " " + keys;
                    });
            if (shape.equals("discard")) {
                joined.flatMap(Type.STRING, (line, out) -> out.context().count(line.replace(' ', '.'), 1))
                        .discard();
            } else {
                joined.writeText();
            }
        }
    }

    private Path directory = Path.of("");
    private Place place = Place.FILES;

    @BeforeEach
    void createDirectory() throws IOException {
        directory = Files.createTempDirectory(cluster.data(), "growing");
    }

    @AfterAll
    static void closeClient() {
        S3.close();
    }

    private String key(String name) {
        return directory.getFileName() + "/" + name;
    }

    private String path(String name) {
        return place == Place.S3
                ? TestStore.path(key(name))
                : directory.resolve(name).toString();
    }

    private void write(String name, String content) {
        if (place == Place.S3) {
            TestStore.put(S3, key(name), content);
            return;
        }
        try {
            Files.createDirectories(directory.resolve(name).getParent());
            Files.writeString(directory.resolve(name), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, String> parts(String output) throws IOException {
        Map<String, String> parts = new TreeMap<>();
        if (place == Place.S3) {
            String prefix = key(output + "/part-");
            TestStore.keys(S3, prefix)
                    .forEach(name -> parts.put(
                            name,
                            HexFormat.of()
                                    .formatHex(S3.getObjectAsBytes(get ->
                                                    get.bucket(S3Server.BUCKET).key(prefix + name))
                                            .asByteArray())));
        } else {
            parts.putAll(Outputs.parts(directory.resolve(output)));
        }
        assertThat(String.join("", parts.values())).isNotEmpty();
        return parts;
    }

    private void writeInputs(Place where) {
        place = where;
        write("left/a.csv", "k\n1\n2\n2\n");
        write("right/a.csv", "k\n1\n2\n3\n");
    }

    /** Makes the listing too long for the replicated state. */
    private void writeManyFiles() {
        Random random = new Random(1);
        for (int file = 0; file < 60; file++) {
            byte[] name = new byte[80];
            random.nextBytes(name);
            write("right/" + HexFormat.of().formatHex(name) + ".csv", "k\n2\n");
        }
    }

    private void addFiles() {
        write("left/0.csv", "k\n1\n3\n");
        write("right/b.csv", "k\n1\n1\n");
    }

    /** Adds files, and also what makes a new job refuse the inputs. */
    private void addFilesAndMarkers() {
        addFiles();
        write("right/_temporary/0/part", "k\n1\n");
        write("right/c.csv.part", "k\n1\n");
        write("right/_d.csv", "k\n1\n");
    }

    private Gate gate() {
        return new Gate(directory.resolve("gate"));
    }

    private Job counts(String shape) {
        return Job.of(Counts.class)
                .arg("shape", shape)
                .arg("gate", gate().file().toString())
                .input("left=" + path("left"))
                .input("right=" + path("right"))
                .checkpointEvery(Duration.ZERO);
    }

    private static <T> T afterFirstPlan(Supplier<T> start, Runnable change) {
        cluster.hook("w1", AFTER_FIRST_PLAN);
        try {
            T started = start.get();
            cluster.awaitReached("w1", AFTER_FIRST_PLAN);
            change.run();
            return started;
        } finally {
            cluster.unhook("w1");
        }
    }

    private JobHandle submit(Job job, Runnable change) {
        return afterFirstPlan(() -> cluster.client().submit(job.output(path("out"))), change);
    }

    private JobStatus assertIgnoresNewFiles(Job job) throws IOException {
        cluster.client().run(job.output(path("calm")));

        JobStatus end = submit(job, this::addFilesAndMarkers).await(Timeouts.LONG);

        assertThat(parts("out")).isEqualTo(parts("calm"));
        return end;
    }

    @ParameterizedTest
    @MethodSource("places")
    void joinIgnoresNewFiles(Place where) throws IOException {
        writeInputs(where);
        writeManyFiles();
        assertIgnoresNewFiles(counts("join").reducers(2));
    }

    @Test
    @LongForm
    void loopIgnoresNewFiles() throws IOException {
        writeInputs(Place.FILES);
        assertIgnoresNewFiles(counts("loop").reducers(2));
    }

    @Test
    void singleTaskIgnoresNewFiles() throws IOException {
        writeInputs(Place.FILES);
        assertIgnoresNewFiles(counts("join"));
    }

    @Test
    @LongForm
    void jobThatOutgrowsOneTaskIgnoresNewFiles() throws IOException {
        writeInputs(Place.FILES);
        JobStatus end = assertIgnoresNewFiles(counts("wide"));
        assertThat(end.steps().orElseThrow().number()).isGreaterThan(1);
    }

    @ParameterizedTest
    @MethodSource("places")
    void queryIgnoresNewFiles(Place where) throws IOException {
        writeInputs(where);
        assertIgnoresNewFiles(Job.of(SqlJob.class)
                .arg("query", "SELECT k, count(*) FROM l JOIN r USING (k) GROUP BY k ORDER BY k")
                .arg("tables", "l,r")
                .input("l=" + path("left"))
                .input("r=" + path("right/*.csv"))
                .reducers(2));
    }

    @Test
    @LongForm
    void pythonJoinIgnoresNewFiles() throws IOException {
        Tool.PYTHON3.require();
        writeInputs(Place.FILES);
        UserShell shell = new UserShell(directory, Tool.PYTHON3);
        shell.write("join.py", """
                import sys, jangada
                with jangada.connect(options=["--reduce-tasks=2"]) as session:
                    left, right = (session.read_text(name).count_by_value() for name in ("left", "right"))
                    left.join(right).map(lambda one, other: f"{one} {other}").values().write_text(sys.argv[1])
                """);
        String run = "JANGADA_MASTERS=" + cluster.masterAddresses() + " python3 join.py ";
        shell.succeed(run + "calm");

        afterFirstPlan(() -> CompletableFuture.runAsync(() -> shell.succeed(run + "out")), this::addFilesAndMarkers)
                .join();

        assertThat(parts("out")).isEqualTo(parts("calm"));
    }

    /** Lets the worker lose its disk in the last step, while new files arrive. */
    private JobStatus runWithRollback(Job job) throws IOException {
        Gate gate = gate().close();
        JobHandle running = cluster.client().submit(job);
        cluster.awaitThat("the last step runs", gate::isReached);
        cluster.kill("w1");
        FileTrees.delete(cluster.cluster().home("w1"));
        addFilesAndMarkers();
        gate.open();
        cluster.start("w1");
        JobStatus end = running.await(Timeouts.LONG);
        assertThat(end.steps().orElseThrow().restarts()).isPositive();
        return end;
    }

    @Test
    void rollbackToTheBeginningIgnoresNewFiles() throws IOException {
        writeInputs(Place.S3);
        writeManyFiles();
        Job job = counts("join").reducers(2);
        cluster.client().run(job.output(path("calm")));

        runWithRollback(job.output(path("out")));

        assertThat(parts("out")).isEqualTo(parts("calm"));
    }

    @Test
    @LongForm
    void rollbackWithoutAnOutputIgnoresNewFiles() throws IOException {
        writeInputs(Place.FILES);

        JobStatus end = runWithRollback(counts("discard").reducers(2));

        assertThat(end.counters()).containsEntry("1.1.2", 1L).containsEntry("2.1.1", 1L);
    }

    private JobHandle paused(Job job) {
        Gate gate = gate().close();
        JobHandle running = cluster.client().submit(job.output(path("out")));
        cluster.awaitThat("the last step runs", gate::isReached);
        running.pause();
        gate.open();
        return running;
    }

    @ParameterizedTest
    @MethodSource("places")
    void resumeKeepsTheListingAndCountsTheNewFiles(Place where) throws IOException {
        writeInputs(where);
        Job job = counts("join").reducers(2);
        cluster.client().run(job.output(path("calm")));
        JobHandle paused = paused(job);
        addFiles();

        assertThat(paused.resume(ResumeOptions.NONE)).contains("the results of steps 1 to", "leaves out 2 input files");

        paused.await(Timeouts.LONG);
        assertThat(parts("out")).isEqualTo(parts("calm"));
    }

    @Test
    @LongForm
    void resumeFromTheFirstStepListsAgain() throws IOException {
        writeInputs(Place.FILES);
        writeManyFiles();
        Job job = counts("join").reducers(2);
        JobHandle paused = paused(job);
        addFiles();

        assertThat(paused.resume(ResumeOptions.NONE.fromStep(1))).doesNotContain("leaves out");

        paused.await(Timeouts.LONG);
        cluster.client().run(job.output(path("calm")));
        assertThat(parts("out")).isEqualTo(parts("calm"));
    }

    @Test
    @LongForm
    void pausedJobWhoseFileHasChangedStartsAgainOnlyOnRequest() throws IOException {
        writeInputs(Place.FILES);
        Job job = counts("join").reducers(2);
        JobHandle paused = paused(job);
        write("left/a.csv", "k\n3\n");

        assertThatThrownBy(() -> paused.resume(ResumeOptions.NONE))
                .hasMessageContainingAll("left/a.csv has changed", "--from-step 1");
        paused.resume(ResumeOptions.NONE.fromStep(1));

        paused.await(Timeouts.LONG);
        cluster.client().run(job.output(path("calm")));
        assertThat(parts("out")).isEqualTo(parts("calm"));
    }

    @ParameterizedTest
    @MethodSource("places")
    void changedFileFailsTheJobAndIsNamed(Place where) {
        writeInputs(where);
        write("right/empty.csv", "");

        // No task would notice this, because no split refers to an empty file.
        JobHandle job = submit(counts("join").reducers(2), () -> write("right/empty.csv", "1\n"));

        assertThatThrownBy(() -> job.await(Timeouts.LONG))
                .isInstanceOf(JobFailedException.class)
                .hasMessageContaining("right/empty.csv has changed");
    }

    @Test
    void removedObjectFailsTheJobAndIsNamed() {
        writeInputs(Place.S3);
        write("right/b.csv", "1\n");

        JobHandle job = submit(counts("join").reducers(2), () -> TestStore.clear(S3, key("right/b.csv")));

        assertThatThrownBy(() -> job.await(Timeouts.LONG))
                .isInstanceOf(JobFailedException.class)
                .hasMessageContaining("right/b.csv");
    }
}
