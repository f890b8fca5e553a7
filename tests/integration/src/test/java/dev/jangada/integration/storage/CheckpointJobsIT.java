package dev.jangada.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.WorkerStatus;
import dev.jangada.s3server.S3Server;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests an iterative job that loses one of its two workers. Its output and checkpoints are in S3 or HDFS, and the
 * workers share no file system.
 */
@Tag("processes")
@LongForm
class CheckpointJobsIT {

    private static final int PAGES = 20_000;

    @TempDir
    private Path directory;

    @Test
    void jobContinuesFromStoredResultsInS3() throws Exception {
        try (S3Server server = S3Server.start(directory.resolve("s3"))) {
            loseWorker(server.environment(), "s3://bucket/ranks");
        }
    }

    @Test
    void jobContinuesFromStoredResultsInHdfs() throws Exception {
        HdfsServer server = HdfsServer.shared();
        loseWorker(Map.of(), server.root() + "/results/ranks");
    }

    private void loseWorker(Map<String, String> ofStorage, String output) throws Exception {
        Map<String, String> environment = new HashMap<>(ofStorage);
        Commands commands = new Commands(directory, environment);
        String cluster = directory.resolve("cluster").toString();
        String masters = commands.succeed(
                "cluster", "start", "--dir", cluster, "--master-count", "1", "--worker-count", "2", "--slots", "2");
        try (Jangada jangada = Jangada.connect(masters)) {
            environment.put("JANGADA_HOST_ID", "another");
            commands.succeed("cluster", "kill", "w2", "--dir", cluster);
            commands.succeed("cluster", "restart", "w2", "--dir", cluster);
            Job ranks = Job.builtIn("pagerank")
                    .input(links())
                    .arg("iterations", "8")
                    .arg("tolerance", "0")
                    .reducers(4);

            JobHandle job = jangada.submit(ranks.output(output).checkpointEvery(Duration.ofMillis(1)));
            await().atMost(Timeouts.LONG)
                    .until(() -> job.status()
                            .steps()
                            .filter(steps -> steps.checkpoints() > 4)
                            .isPresent());
            WorkerStatus holder = Collections.max(jangada.workers(), Comparator.comparingInt(WorkerStatus::outputs));
            LocalCluster.open(Path.of(cluster), line -> {}).kill(holder.id());
            JobStatus end = job.await(Timeouts.LONG);

            assertThat(end.steps().orElseThrow().restarts()).isZero();
            assertThat(job.explain().history()).noneMatch(event -> event.kind().equals("CHECKPOINT_ABANDONED"));
            assertThat(end.parts())
                    .isNotEmpty()
                    .isEqualTo(
                            jangada.run(ranks.output(directory.resolve("calm"))).parts());
            commands.succeed("output", "verify", output);
        } finally {
            commands.succeed("cluster", "stop", "--dir", cluster);
        }
    }

    private Path links() throws IOException {
        Random random = new Random(5);
        return Files.write(
                directory.resolve("links"),
                IntStream.range(0, 5 * PAGES)
                        .mapToObj(link -> "p" + link % PAGES + "\tp" + random.nextInt(PAGES))
                        .toList());
    }
}
