package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a task that kills its worker with SIGKILL, as the kernel does when a container is out of memory. */
@Tag("processes")
class KillerTaskIT {
    private static final int MAX_DEATHS = 5;

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(1, 1).slots(2);

    /** Kills the parent of its executor when it reads a certain line. */
    @SuppressCheck(Check.HOST)
    public static final class Killer implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.readText()
                    .map(line -> {
                        if (line.equals("kill")) {
                            ProcessHandle.current().parent().orElseThrow().destroyForcibly();
                            new CountDownLatch(1).await(); // The executor ends with its worker.
                        }
                        return line;
                    })
                    .writeText();
        }
    }

    @Test
    void taskIsNamedWithItsInputAfterFiveDeaths() throws IOException {
        Path input = Files.writeString(cluster.data().resolve("deadly.txt"), "one\nkill\n");
        Path harmless = Files.writeString(cluster.data().resolve("harmless.txt"), "one\ntwo\n");
        JobHandle job = cluster.client()
                .submit(Job.of(Killer.class).input(input).output(cluster.data().resolve("out")));

        for (int death = 0; death < MAX_DEATHS; death++) {
            cluster.awaitThat(
                    "the worker is dead", () -> cluster.cluster().dead().contains("w1"));
            cluster.start("w1");
        }
        cluster.awaitThat("the job has failed", () -> !job.status().reason().isEmpty());

        assertThat(job.status().reason())
                .contains("task " + job.id() + "/map/0 kills its workers", "5 deaths", "deadly.txt (bytes 0 to 9)");
        cluster.client()
                .run(Job.of(Killer.class).input(harmless).output(cluster.data().resolve("later")));
    }
}
