package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.WorkerStatus;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a loop finishes although the time between worker losses is shorter than the checkpoint interval. */
@Tag("processes")
@LongForm
class WorkerChurnIT {
    private static final int PAGES = 20_000;
    private static final int ITERATIONS = 16;
    private static final int ITERATIONS_BETWEEN_LOSSES = 5;

    @TempDir
    private Path directory;

    @Test
    void loopFinishesAlthoughAWorkerIsLostEveryFewIterations() throws Exception {
        String masters = TestTerminal.startCluster(directory.resolve("cluster"), 1, 2, 2);
        LocalCluster cluster = LocalCluster.open(directory.resolve("cluster"), line -> {});
        try (Jangada jangada = Jangada.connect(masters)) {
            Job ranks = Job.builtIn("pagerank")
                    .input(links())
                    .arg("iterations", String.valueOf(ITERATIONS))
                    .arg("tolerance", "0")
                    .checkpointEvery(Duration.ofHours(1))
                    .reducers(4);
            JobHandle job = jangada.submit(ranks.output(directory.resolve("churn")));
            int losses = 0;
            while (awaitIterations(job)) {
                assertThat(++losses).as("losses before the job ends").isLessThan(ITERATIONS);
                WorkerStatus holder =
                        Collections.max(jangada.workers(), Comparator.comparingInt(WorkerStatus::outputs));
                cluster.kill(holder.id());
                FileTrees.delete(cluster.dataDirectory(holder.id()).resolve("epochs"));
                FileTrees.delete(cluster.dataDirectory(holder.id()).resolve("jobs"));
                cluster.restart(holder.id());
                await().atMost(Timeouts.LONG)
                        .until(() -> jangada.workers().stream()
                                .anyMatch(
                                        worker -> worker.id().equals(holder.id()) && worker.epoch() > holder.epoch()));
            }

            JobStatus end = job.await(Timeouts.LONG);
            System.out.println(losses + " workers were lost: " + end.steps());
            assertThat(end.state()).isEqualTo(JobState.SUCCEEDED);
            assertThat(losses).isGreaterThan(1);
            assertThat(end.parts())
                    .isNotEmpty()
                    .isEqualTo(jangada.run(ranks.output(directory.resolve("undisturbed")))
                            .parts());
        } finally {
            new TestTerminal()
                    .run(
                            "cluster",
                            "stop",
                            "--dir",
                            directory.resolve("cluster").toString());
        }
    }

    /** Waits until the job is a few iterations past its last rollback. Returns false if it has ended. */
    private static boolean awaitIterations(JobHandle job) {
        int[] lowest = {Integer.MAX_VALUE};
        return !await().atMost(Timeouts.LONG)
                .pollInterval(Duration.ofMillis(20))
                .until(job::status, status -> {
                    Optional<Integer> iteration =
                            status.steps().flatMap(JobStatus.Steps::iteration).map(JobStatus.Iteration::number);
                    iteration.ifPresent(number -> lowest[0] = Math.min(lowest[0], number));
                    return status.isTerminal() || iteration.orElse(0) - lowest[0] >= ITERATIONS_BETWEEN_LOSSES;
                })
                .isTerminal();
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
