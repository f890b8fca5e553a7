package dev.jangada.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.WorkerStatus;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("processes")
@LongForm
class JangadaClusterIT {
    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 2);

    private static Job pause(String output, int tasks, int millis) {
        return Job.builtIn("pause")
                .output(cluster.data().resolve(output))
                .arg("tasks", String.valueOf(tasks))
                .arg("millis", String.valueOf(millis));
    }

    private static WorkerStatus worker(String id) {
        return cluster.client().workers().stream()
                .filter(worker -> worker.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    @LongForm
    void aWorkerThatIsCutOffIsSuspectedAndItsWorkRunsElsewhere() {

        JobHandle job = cluster.submit(pause("fenced", 4, 5000).withoutSpeculation());
        // A planning attempt may finish before the cut, and an attempt that a speculative one overtakes is not lost.
        cluster.awaitThat(
                "w1 runs a task",
                () -> job.status().state() == JobState.RUNNING && worker("w1").liveAttempts() > 0);
        cluster.cutOff("w1");
        cluster.awaitThat("w1 is suspected", () -> worker("w1").state().equals("SUSPECTED"));
        assertThat(job.await().attempts().lost()).isPositive();
        cluster.heal();
        cluster.awaitThat("w1 is back", () -> worker("w1").state().equals("ACTIVE"));
    }

    @Test
    @Tag("scenario:network-leader-cut-from-masters")
    void aLeaderThatIsCutOffFromTheMastersIsReplacedAndWorkersFollow() {
        String leader = cluster.leader();
        JobHandle job = cluster.submit(pause("followed", 4, 1000));
        cluster.cutOff(leader, cluster.followers());
        cluster.awaitThat("another leads", () -> !cluster.leader().equals(leader));
        job.await();
    }

    @Test
    @Tag("scenario:master-stopped-past-election")
    void pausedLeaderBecomesAFollowerWhenItResumes() {
        String leader = cluster.leader();
        cluster.pause(leader);
        JobHandle job = cluster.submit(pause("elected", 2, 200));
        job.await();
        assertThat(cluster.client().masters().leader())
                .hasValueSatisfying(now -> assertThat(now.id()).isNotEqualTo(leader));
        cluster.resume(leader);
        cluster.awaitHealthy();
    }

    @Test
    void aHookThatMatchesNothingFailsTheTest() {
        Hook renamed = Hook.halt("dev.jangada.master.ratis.storage.Snapshots#noSuchMethod", Position.EXIT);
        assertThatThrownBy(() -> cluster.hook("m1", renamed)).hasMessageContaining("declares no method noSuchMethod");
    }

    @Test
    void leaksAreDetected() throws IOException {
        Path staging = Files.createDirectory(cluster.data().resolve(".out.jangada-job-9"));
        assertThat(cluster.cluster().findLeaks(cluster.data()))
                .hasSize(1)
                .first()
                .asString()
                .contains("staging");
        Files.delete(staging);
        assertThat(cluster.cluster().findLeaks(cluster.data())).isEmpty();
    }
}
