package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.WorkerStatus;
import dev.jangada.integration.jobs.GatedWordCount;
import dev.jangada.integration.support.Outputs;
import dev.jangada.security.Security;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.worker.DataPortSettings;
import dev.jangada.worker.ExecutorKind;
import dev.jangada.worker.ExecutorSettings;
import dev.jangada.worker.Worker;
import dev.jangada.worker.WorkerConfiguration;
import dev.jangada.worker.executor.process.Sandbox;
import dev.jangada.worker.local.SecretDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a worker that reaches the masters, but whose map outputs no other worker can fetch. */
@Tag("processes")
@LongForm
class UnreachableShuffleServerIT {
    private static final long MEMORY = 256L << 20;

    @TempDir
    private Path directory;

    private final List<Worker> workers = new ArrayList<>();
    private String masters = "";

    @BeforeEach
    void startMaster() {
        masters = TestTerminal.startCluster(Path.of(cluster()), 1, 0, 2, "none");
    }

    @AfterEach
    void stop() {
        workers.forEach(Worker::close);
        new TestTerminal().run("cluster", "stop", "--dir", cluster());
    }

    private String cluster() {
        return directory.resolve("cluster").toString();
    }

    /** Starts a worker with its own host id, so that the workers shuffle over the network. */
    private void start(String id, String advertisedHost) throws Exception {
        workers.add(Worker.start(new WorkerConfiguration(
                id,
                List.of(masters.split(",")),
                directory.resolve(id),
                2,
                new DataPortSettings("127.0.0.1", 0, advertisedHost, Security.NONE),
                new ExecutorSettings(
                        ExecutorKind.CHILD_JVM,
                        MEMORY,
                        List.of(),
                        0,
                        Set.of(),
                        Sandbox.NONE,
                        List.of(),
                        SecretDirectory.NONE),
                Duration.ZERO,
                "machine of " + id,
                false,
                0,
                false,
                "",
                false)));
    }

    @Test
    @Tag("scenario:worker-reducer-cut-from-mapper")
    void unreachableWorkerIsDetectedAndGetsNoTasks() throws Exception {
        start("w1", "127.9.9.9"); // No process listens at this address.
        start("w2", "");
        start("w3", "");
        Path text = text();
        Path gate = directory.resolve("gate");
        try (Jangada jangada = Jangada.connect(masters)) {
            await().atMost(Timeouts.LONG)
                    .until(() -> jangada.workers().stream()
                            .filter(worker -> worker.reason().contains("cut off"))
                            .map(WorkerStatus::id)
                            .toList()
                            .equals(List.of("w1")));
            JobHandle job = jangada.submit(Job.of(GatedWordCount.class)
                    .input(text)
                    .output(directory.resolve("counts"))
                    .reducers(3)
                    .arg("gate", gate.toString())
                    .withoutSpeculation());
            Files.createFile(gate);

            assertThat(job.await(Timeouts.LONG).state()).isEqualTo(JobState.SUCCEEDED);
            assertThat(Outputs.counts(directory.resolve("counts")))
                    .isEqualTo(Outputs.countsOf(Files.readAllBytes(text)));
            assertThat(job.status().attempts().failed()).isZero();
            TestTerminal console = new TestTerminal();
            console.run("status", "--masters", masters);
            assertThat(console.out()).contains("DEGRADED", "w2 cannot reach w1 at 127.9.9.9:");
        }
    }

    /** Every line waits at the gate. */
    private Path text() throws IOException {
        Random random = new Random(17);
        StringBuilder text = new StringBuilder();
        while (text.length() < 6 << 20) {
            text.append("word")
                    .append((int) Math.abs(random.nextGaussian() * 500))
                    .append(random.nextInt(8) == 0 ? " @gate\n" : " ");
        }
        return Files.writeString(directory.resolve("text.txt"), text);
    }
}
