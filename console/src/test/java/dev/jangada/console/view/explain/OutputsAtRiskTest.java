package dev.jangada.console.view.explain;

import static dev.jangada.master.leader.SampleCluster.W1;
import static dev.jangada.master.leader.SampleCluster.W2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.jangada.core.command.Command;
import dev.jangada.core.state.Job;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.StageInfo;
import java.time.ZoneOffset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A job has 300 map tasks of one second. Each of the two workers has finished 96 of them. */
class OutputsAtRiskTest {
    private final SampleCluster cluster = new SampleCluster();
    private final Job job = cluster.jobWithMaps(300, 8);

    @BeforeEach
    void runMostMaps() {
        for (int i = 0; i < 96; i++) {
            cluster.map(job, 1_000, W1, W2);
        }
    }

    private ExplainJobResponse explain() {
        return JobExplanation.of(job, cluster.state(), cluster.soft(), ZoneOffset.UTC, cluster.now())
                .build();
    }

    private StageInfo maps() {
        return explain().getJob().getStages(1);
    }

    private void mapOnTheSurvivor(int tasks) {
        for (int i = 0; i < tasks; i++) {
            cluster.map(job, 1_000, W1);
        }
    }

    @Test
    void outputsOfALostWorkerAreNamedAndAreNoProgress() {
        cluster.suspect(W2);

        assertThat(explain().getFindings(0))
                .isEqualTo("96 finished outputs are at risk: worker w2 is lost, and has the only copies."
                        + " Unless it returns, their tasks run again.");
        assertThat(maps().getCommitted()).isEqualTo(192);
        assertThat(maps().getProgress()).isCloseTo(96 / 300.0, within(1e-9));
        assertThat(maps().getAtRisk()).isEqualTo(96);
    }

    @Test
    void outputsThatWereGivenUpAreNoLongerAtRisk() {
        cluster.suspect(W2);
        cluster.apply(new Command.GiveUpOutputs(job.id(), W2));

        assertThat(maps().getProgress()).isCloseTo(96 / 300.0, within(1e-9));
        assertThat(explain().getFindingsList()).noneMatch(finding -> finding.contains("at risk"));
    }

    @Test
    void estimateIncludesTheOutputsAtRisk() {
        cluster.suspect(W2);
        mapOnTheSurvivor(100);
        cluster.startMap(job, W1);

        assertThat(explain().getJob().getRemainingMillis()).isEqualTo((8 + 96) * 1_000);
    }

    @Test
    void estimateDoesNotCountOnTheSlotsOfALostWorker() {
        cluster.suspect(W2);
        cluster.startMap(job, W1);

        assertThat(explain().getJob().getRemainingMillis()).isEqualTo((108 + 96) * 1_000);
    }

    @Test
    void reduceStageHasNoEstimateWhileItsInputIsAtRisk() {
        mapOnTheSurvivor(108);
        for (int i = 0; i < 5; i++) {
            cluster.reduce(job, i, 1_000, 1, "");
        }
        cluster.start(job, 5, W1);
        assertThat(explain().getJob().getRemainingIn()).isEqualTo("reduce stage");

        cluster.suspect(W2);

        assertThat(explain().getJob().hasRemainingMillis()).isFalse();
    }
}
