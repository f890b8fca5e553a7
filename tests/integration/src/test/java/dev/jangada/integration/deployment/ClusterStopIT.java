package dev.jangada.integration.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.Stage;
import dev.jangada.integration.jobs.GatedWordCount;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests stopping a cluster, or one worker, while a job runs. */
@Tag("processes")
@LongForm
class ClusterStopIT {

    @TempDir
    private Path directory;

    private String masters = "";
    private List<ProcessHandle> executors = List.of();

    @BeforeEach
    void start() {
        masters = TestTerminal.startCluster(Path.of(cluster()), 1, 1, 2);
    }

    @AfterEach
    void end() {
        new TestTerminal().run("cluster", "stop", "--dir", cluster());
        executors.forEach(ProcessHandle::destroyForcibly);
    }

    private String cluster() {
        return directory.resolve("cluster").toString();
    }

    private ProcessHandle worker() {
        long pid = LocalCluster.open(Path.of(cluster()), line -> {}).pid("w1").orElseThrow();
        return ProcessHandle.of(pid).orElseThrow();
    }

    /** Submits a job that leaves an unfetched map output on the worker, and whose other map task never ends. */
    private void occupyTheWorker() throws Exception {
        Path text = Files.writeString(directory.resolve("text.txt"), "some words\n".repeat(400_000) + "@gate\n");
        try (Jangada jangada = Jangada.connect(masters)) {
            JobHandle job = jangada.submit(Job.of(GatedWordCount.class)
                    .input(text)
                    .output(directory.resolve("out"))
                    .arg("gate", directory.resolve("never").toString()));
            await().atMost(Timeouts.LONG)
                    .until(() -> job.status().stages().stream()
                            .anyMatch(stage -> stage.stage() == Stage.MAP
                                    && stage.committed() > 0
                                    && stage.committed() == stage.tasks() - 1));
        }
        executors = worker().descendants().toList();
        assertThat(executors).isNotEmpty();
    }

    private void assertNoExecutorIsLeft() {
        await().until(() -> executors.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Test
    void stoppingAClusterWaitsForNoJobAndKillsNoProcess() throws Exception {
        occupyTheWorker();
        TestTerminal console = new TestTerminal();
        assertThat(console.run("cluster", "stop", "--dir", cluster())).isZero();
        assertThat(console.err()).contains("stopped w1, m1").doesNotContain("killed");
        assertNoExecutorIsLeft();
    }

    @Test
    void workerDrainsOnTheFirstSignalAndExitsOnTheSecond() throws Exception {
        occupyTheWorker();
        ProcessHandle worker = worker();
        worker.destroy();
        try (Jangada jangada = Jangada.connect(masters)) {
            await().atMost(Timeouts.LONG)
                    .until(() -> jangada.workers().get(0).state().equals("DRAINING"));
        }
        assertThat(worker.isAlive()).isTrue();
        worker.destroy();
        await().atMost(Duration.ofSeconds(5)).until(() -> !worker.isAlive());
        assertNoExecutorIsLeft();
    }
}
