package dev.jangada.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.protocol.v1.WorkerInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MasterMetricsTest {
    @ParameterizedTest
    @CsvSource({"SUSPECTED, false, true", "SUSPECTED, true, false", "ACTIVE, false, false"})
    void onlyALostWorkerThatIsNotPreemptibleRaisesTheAlert(String state, boolean isPreemptible, boolean alerts) {
        WorkerInfo worker = WorkerInfo.newBuilder()
                .setState(state)
                .setDetails(WorkerDetails.newBuilder().setPreemptible(isPreemptible))
                .build();

        assertThat(MasterMetrics.needsRestart(worker)).isEqualTo(alerts);
    }
}
