package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Broadcast;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.WorkerStatus;
import dev.jangada.integration.jobs.Gate;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a crash in the second step of a job repeats only the tasks of the crashed worker. */
@Tag("processes")
class CrashCostIT {
    private static final int WORKERS = 2;
    private static final int FINISHED_TASKS = 30;

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(1, WORKERS).slots(1);

    /** Each worker computes a part of a small table. The tasks of the next step read it, and the last one waits. */
    public static final class Lookup implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Gate gate = new Gate(Path.of(job.arguments().string("gate")));
            Broadcast<List<Long>> table = job.generate(WORKERS).broadcastList();
            job.generate(FINISHED_TASKS + 1)
                    .map(task -> {
                        if (task == FINISHED_TASKS) {
                            gate.pass();
                        }
                        return table.get().get((int) (task % WORKERS));
                    })
                    .keyBy(value -> value)
                    .count()
                    .writeText();
        }
    }

    private static Job lookup(String name) {
        return Job.of(Lookup.class)
                .arg("gate", cluster.data().resolve("gate").toString())
                .output(cluster.data().resolve(name))
                .reducers(2)
                .withoutSpeculation();
    }

    @Test
    @LongForm
    void lossOfASmallTableDoesNotDiscardTheStepThatReadsIt() {
        JobStatus calm = cluster.client().run(lookup("calm"));
        Gate gate = new Gate(cluster.data().resolve("gate")).close();
        JobHandle job = cluster.submit(lookup("crash"));
        cluster.awaitThat("the last task waits", gate::isReached);
        cluster.awaitThat(
                "only the map outputs are not stored",
                () -> job.status().attempts().live() == 1
                        && cluster.client().workers().stream()
                                        .mapToInt(WorkerStatus::outputs)
                                        .sum()
                                == FINISHED_TASKS);

        WorkerStatus victim = cluster.client().workers().get(0);
        cluster.kill(victim.id());
        cluster.awaitThat(
                "the worker is lost",
                () -> !cluster.client().workers().get(0).state().equals(victim.state()));
        gate.open();
        JobStatus end = job.await(Timeouts.LONG);

        assertThat(end.parts()).isNotEmpty().isEqualTo(calm.parts());
        assertThat(end.steps().orElseThrow().restarts()).isZero();
        assertThat(end.attempts().started() - calm.attempts().started())
                .as("the repeated tasks")
                .isEqualTo(victim.outputs() + end.attempts().lost());
    }
}
