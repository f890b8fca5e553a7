package dev.jangada.master.view;

import static dev.jangada.master.leader.SampleCluster.W1;
import static dev.jangada.master.leader.SampleCluster.W2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.Command;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.protocol.v1.Severity;
import dev.jangada.protocol.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiagnosisTest {
    private static final Resources FULL = Resources.newBuilder()
            .setDiskBytes(100_000_000)
            .setDiskFreeBytes(4_000_000)
            .build();

    private final SampleCluster cluster = new SampleCluster();
    private final MasterInfo.Builder m1 = master("m1").setRole("LEADER");
    private final MasterInfo.Builder m2 = master("m2");
    private final MasterInfo.Builder m3 = master("m3");
    private final ResponseHeader.Builder header = ResponseHeader.newBuilder().setMaster("m1");

    private static MasterInfo.Builder master(String id) {
        return MasterInfo.newBuilder()
                .setId(id)
                .setAlive(true)
                .setRole("FOLLOWER")
                .setCommitIndex(5_000)
                .setAppliedIndex(5_000);
    }

    private StatusResponse status() {
        return Diagnosis.of(
                header.build(),
                cluster.state(),
                cluster.soft(),
                List.of(m1.build(), m2.build(), m3.build()),
                cluster.now());
    }

    private List<String> problems() {
        return status().getProblemsList().stream()
                .map(problem -> problem.getSeverity() + " " + problem.getKind() + " " + problem.getSubject())
                .toList();
    }

    @Test
    void wellClusterSaysWhatALossWouldCost() {
        cluster.start(cluster.job("ana", Map.of(), 3), 0, W2);

        assertThat(status().getVerdict().getSentence())
                .isEqualTo("The cluster is well: 3 masters, 2 workers, 1 of 2 slots busy.");
        assertThat(status().getReadyTasks()).isEqualTo(2);
        assertThat(status().getMargins(0)).endsWith("can spare 1.");
        assertThat(status().getMargins(1)).isEqualTo("Losing worker w2 costs most: at least 1 task would run again.");
    }

    @Test
    void mastersAreLostOneByOne() {
        m3.setAlive(false);
        assertThat(status().getVerdict().getSentence())
                .isEqualTo("Master m3 is down: one more loss stops the cluster.");

        header.setStale(true);
        assertThat(status().getVerdict().getSentence()).startsWith("No leader answers, though a majority");

        m2.setAlive(false);
        assertThat(status().getVerdict().getSentence()).contains("m1 does not reach m2 and m3");
        assertThat(status().getVerdict().getSeverity()).isEqualTo(Severity.DOWN);
    }

    @Test
    void lagAndDisksAreNamedBeyondTheirThresholds() {
        m1.setSyncP50Seconds(0.1);
        m2.setAppliedIndex(4_000);
        assertThat(problems()).isEmpty();

        m1.setSyncP50Seconds(0.2);
        m2.setAppliedIndex(3_999);
        m3.setResources(FULL);
        cluster.measure(W1.worker(), FULL);
        assertThat(problems())
                .containsExactly(
                        "DEGRADED DISK_SLOW master/m1",
                        "DEGRADED MASTER_BEHIND master/m2",
                        "DEGRADED DISK_FULL master/m3",
                        "DEGRADED DISK_FULL worker/w1");
        assertThat(status().getVerdict().getCommand()).isEqualTo("jangada masters transfer");
    }

    @Test
    void lostWorkerDegradesTheClusterUntilItIsRetired() {
        cluster.apply(new Command.FenceWorker(W1, "silent"));
        assertThat(problems()).containsExactly("DEGRADED WORKER_LOST worker/w1");

        cluster.apply(new Command.RetireWorker(W1.worker()));
        assertThat(problems()).containsExactly("NOTICE WORKER_LOST worker/w1");
        assertThat(status().getVerdict().getSeverity()).isEqualTo(Severity.WELL);

        cluster.pass(25 * 3_600_000);
        assertThat(problems()).isEmpty();
    }

    @Test
    void workerFlapsAtItsThirdLossInAQuarterOfAnHour() {
        for (int i = 0; i < 3; i++) {
            assertThat(problems()).isEmpty();
            cluster.register(W1.worker());
        }
        assertThat(problems()).containsExactly("DEGRADED WORKER_FLAPPING worker/w1");

        cluster.pass(16 * 60_000);
        assertThat(problems()).isEmpty();
    }

    @Test
    void withoutWorkersADrainedOneIsTheRemedy() {
        m3.setAlive(false);
        cluster.apply(
                new Command.FenceWorker(W1, "silent"),
                new Command.DrainWorker(W2.worker()),
                new Command.RetireWorker(W2.worker()));

        assertThat(problems())
                .containsExactly(
                        "DOWN NO_WORKERS worker", "DEGRADED MASTER_DOWN master/m3", "DEGRADED WORKER_LOST worker/w1");
        assertThat(status().getVerdict().getCommand()).isEqualTo("jangada workers resume w2");
    }
}
