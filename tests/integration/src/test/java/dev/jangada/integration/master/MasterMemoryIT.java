package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.RefusedException;
import dev.jangada.integration.support.ServerGroup;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests clients that submit more state than fits in a master's heap. */
@Tag("processes")
@LongForm
class MasterMemoryIT {
    private static final int JOBS = 312;
    private static final int INPUTS = 75;
    private static final String LONG_NAME = "/in".repeat(1_300);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private static List<String> heapOf(int mebibytes) {
        return List.of("env", "JDK_JAVA_OPTIONS=-Xmx" + mebibytes + "m");
    }

    private Job large(int number) {
        Job job = Job.builtIn("wordcount").output(directory.resolve("out-" + number));
        for (int i = 0; i < INPUTS; i++) {
            job = job.input(LONG_NAME + i);
        }
        return job;
    }

    private void submitAll(Jangada jangada) {
        for (int i = 0; i < JOBS; i++) {
            jangada.submit(large(i));
        }
    }

    @Test
    void largeJobsAreRefusedBeforeTheyExhaustTheHeap() {
        try (ServerGroup group = new ServerGroup(directory.resolve("servers"), 1, 0)) {
            group.startUnder(heapOf(100), "m1", "--bootstrap");
            assertThat(group.exitCode("m1")).isEqualTo(FatalErrorHandler.OUT_OF_MEMORY);
            assertThat(group.log("m1")).contains("JANGADA_JAVA_OPTS=-Xmx256m");

            group.startUnder(heapOf(256), "m1", "--bootstrap");
            group.leader();
            try (Jangada jangada = Jangada.connect(group.api())) {
                assertThatThrownBy(() -> submitAll(jangada))
                        .isInstanceOf(RefusedException.class)
                        .hasMessageContaining("allowed per user");
            }
            group.kill("m1");
            group.startUnder(heapOf(256), "m1");
            group.leader();
            assertThat(group.runs("m1")).isTrue();
        }
    }

    /** Each job alone is within the limits. Twenty of them used to fill the heap, again after each restart. */
    @Test
    void plansAreRefusedBeforeTheirTasksExhaustTheHeap() {
        try (ServerGroup group = new ServerGroup(directory.resolve("servers"), 1, 0)) {
            group.startUnder(heapOf(256), "m1", "--bootstrap");
            group.leader();
            group.startWorker("w1");
            Job noop = Job.builtIn("noop").arg("tasks", "30000");
            try (Jangada jangada = Jangada.connect(group.api())) {
                JobHandle first = jangada.submit(noop);
                await().atMost(Timeouts.LONG)
                        .until(() -> first.status().attempts().started() > 1);
                first.pause();

                assertThatThrownBy(() -> jangada.run(noop)).hasMessageContaining("give the masters a larger heap");
                jangada.run(Job.builtIn("noop").arg("tasks", "10"));
                first.resume(JobHandle.ResumeOptions.NONE);
            }

            group.kill("m1");
            group.startUnder(heapOf(256), "m1", "--stop-scheduling");
            group.leader();
            try (Jangada jangada = Jangada.connect(group.api())) {
                JobHandle waiting = jangada.submit(Job.builtIn("noop").arg("tasks", "10"));
                jangada.job("job-1").cancel("too large");
                await().atMost(Timeouts.LONG)
                        .until(() -> jangada.job("job-1").status().isTerminal());

                assertThat(waiting.explain().toString()).contains("--stop-scheduling");
                assertThat(waiting.status().attempts().started()).isZero();
            }
        }
    }
}
