package dev.jangada.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobExplanation;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.Stage;
import dev.jangada.integration.jobs.GatedReduce;
import dev.jangada.integration.jobs.SlowIterations;
import dev.jangada.s3server.S3Server;
import dev.jangada.storage.hadoop.HdfsPaths;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that finished tasks outlive their workers, on a cluster of processes with the default security. */
@Tag("processes")
@LongForm
class StoredOutputsIT {

    @TempDir
    private Path directory;

    private final Map<String, String> environment =
            new HashMap<>(Map.of("JANGADA_DRAIN_GRACE", "5s", "JANGADA_SPARE_EXECUTORS", "0"));

    /** The directory that contains the staging directory or the S3 server's files. */
    private Path storage;

    @BeforeEach
    void useLocalStorage() {
        storage = directory;
    }

    private String cluster(String... arguments) throws Exception {
        List<String> line = new ArrayList<>(List.of("cluster"));
        line.addAll(List.of(arguments));
        line.addAll(List.of("--dir", directory.resolve("cluster").toString()));
        return new Commands(directory, environment).succeed(line.toArray(String[]::new));
    }

    private Jangada start(int workers) throws Exception {
        return Jangada.connect(
                cluster("start", "--master-count", "1", "--worker-count", String.valueOf(workers), "--slots", "2"));
    }

    @AfterEach
    void stop() throws Exception {
        cluster("stop");
    }

    @Test
    void drainInMidReduceRepeatsNoMapInS3() throws Exception {
        try (S3Server server = S3Server.start(directory.resolve("s3"))) {
            environment.putAll(server.environment());
            assertThat(mapsRepeatedAfterDrain("s3://bucket/counts", files -> {}))
                    .isZero();
        }
    }

    @Test
    void drainInMidReduceRepeatsNoMapInHdfs() throws Exception {
        HdfsServer server = HdfsServer.shared();
        storage = Files.createDirectories(HdfsPaths.of(server.root() + "/drained"));
        assertThat(mapsRepeatedAfterDrain(server.root() + "/drained/counts", files -> {}))
                .isZero();
    }

    @Test
    void onlyMissingAndDamagedStoredOutputsAreRecomputed() throws Exception {
        long repeated = mapsRepeatedAfterDrain(directory.resolve("counts").toString(), files -> {
            assertThat(files).hasSizeGreaterThan(2);
            Files.delete(files.get(0));
            byte[] bytes = Files.readAllBytes(files.get(1));
            bytes[bytes.length / 2] ^= 1;
            Files.write(files.get(1), bytes);
        });
        assertThat(repeated).isEqualTo(2);
    }

    /**
     * Sends SIGTERM to the only worker while the reduce runs, and starts a new process, which deletes the old one's
     * files.
     */
    private long mapsRepeatedAfterDrain(String output, ThrowingConsumer<List<Path>> withStored) throws Exception {
        Path gate = directory.resolve("gate");
        Path text = Files.write(
                directory.resolve("text"),
                IntStream.range(0, 300_000)
                        .mapToObj(i -> i == 0 ? "@gate" : "word" + i * 7_919L)
                        .toList());
        Job counts = Job.of(GatedReduce.class)
                .input(text)
                .splitSize(1 << 20)
                .reducers(1)
                .arg("gate", gate.toString())
                .withoutSpeculation();
        try (Jangada jangada = start(1)) {
            JobHandle job = jangada.submit(counts.output(output));
            await().atMost(Timeouts.LONG)
                    .until(() -> tasks(job, Stage.REDUCE)
                            .anyMatch(task -> !task.attempts().isEmpty()));
            assertThat(storedFiles()).as("an ordinary worker stores nothing").isEmpty();
            jangada.drain("w1");
            await().atMost(Timeouts.LONG).until(() -> jangada.workers().get(0).outputs() == 0);
            ProcessHandle worker = LocalCluster.open(directory.resolve("cluster"), line -> {})
                    .pid("w1")
                    .flatMap(ProcessHandle::of)
                    .orElseThrow();
            worker.destroy();
            await().atMost(Timeouts.LONG)
                    .until(() -> jangada.workers().get(0).state().equals("GONE"));
            assertThat(storedFiles()).isNotEmpty();
            withStored.accept(storedFiles());
            Files.createFile(gate);
            cluster("restart", "w1");

            assertThat(job.await(Timeouts.LONG).parts())
                    .isNotEmpty()
                    .isEqualTo(jangada.run(counts.output(directory.resolve("calm")))
                            .parts());
            assertThat(storedFiles()).isEmpty();
            return tasks(job, Stage.MAP)
                    .mapToLong(task -> task.attempts().size() - 1)
                    .sum();
        }
    }

    private static Stream<JobExplanation.Task> tasks(JobHandle job, Stage stage) {
        return job.explain().tasks().stream().filter(task -> task.stage() == stage);
    }

    /** Lists the stored outputs in the staging directory, or in the directory of the S3 server. */
    private List<Path> storedFiles() throws IOException {
        List<Path> stored = new ArrayList<>();
        try (Stream<Path> children = Files.list(storage)) {
            for (Path child : children.filter(path -> !path.toString().endsWith("/cluster"))
                    .toList()) {
                try (Stream<Path> files = Files.walk(child)) {
                    files.filter(file ->
                                    Files.isRegularFile(file) && file.toString().contains("/stored/job-"))
                            .forEach(stored::add);
                }
            }
        }
        return stored;
    }

    @Test
    void preemptionsCostFewAttempts() throws Exception {
        environment.put("JANGADA_PREEMPTIBLE", "true");
        Path words = Files.write(
                directory.resolve("words"),
                IntStream.range(0, 240).mapToObj(i -> "w" + i + "-\t" + i).toList());
        Job iterations = Job.of(SlowIterations.class)
                .input(words)
                .reducers(24)
                .arg("iterations", "10")
                .withoutSpeculation();
        try (Jangada jangada = start(3)) {
            JobStatus calm = jangada.run(iterations.arg("millis", "0").output(directory.resolve("calm")));
            JobHandle job = jangada.submit(iterations.arg("millis", "250").output(directory.resolve("preempted")));
            long next = System.nanoTime();
            for (int kill = 0; kill < 9; kill++) {
                next += Duration.ofSeconds(10).toNanos();
                long due = next;
                await().atMost(Timeouts.LONG).until(() -> System.nanoTime() - due >= 0);
                assertThat(job.status().isTerminal())
                        .as("the job has ended before kill %d", kill)
                        .isFalse();
                String worker = "w" + (1 + kill % 3);
                LocalCluster.open(directory.resolve("cluster"), line -> {}).kill(worker);
                cluster("restart", worker);
            }
            JobStatus end = job.await(Timeouts.LONG);
            System.out.println("attempts: " + end.attempts() + ", undisturbed: " + calm.attempts());

            assertThat(end.parts()).isNotEmpty().isEqualTo(calm.parts());
            assertThat(end.steps().orElseThrow().restarts()).isZero();
            assertThat((double) end.attempts().started())
                    .isLessThanOrEqualTo(1.3 * calm.attempts().started());
            assertThat(storedFiles()).isEmpty();
        }
    }
}
