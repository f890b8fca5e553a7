package dev.jangada.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.TaskUsage;
import dev.jangada.core.summary.AttemptSpan;
import dev.jangada.core.summary.StepDetails;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkerSharesTest {

    private static AttemptSpan span(String worker, int task, long millis, long diskMillis, long records) {
        return new AttemptSpan(
                TaskKind.MAP,
                task,
                0,
                1,
                AttemptState.COMMITTED,
                worker,
                0,
                millis,
                records,
                new AttemptStatistics(millis, "", 0, new TaskUsage(millis - diskMillis, 0, diskMillis, 0)));
    }

    private static List<String> findings(AttemptSpan third) {
        List<AttemptSpan> spans = List.of(span("w1", 0, 1_000, 10, 100), span("w2", 1, 1_000, 10, 100), third);
        return new WorkerShares(List.of(new StepDetails(1, 0, false, List.of(), spans)))
                .findings().stream().map(Finding::text).toList();
    }

    @Test
    void slowDiskIsNamed() {
        assertThat(findings(span("w3", 2, 5_000, 4_000, 100)))
                .singleElement()
                .asString()
                .contains("Worker w3 took 5.0 times", "Its disk is slow");
        assertThat(findings(span("w3", 2, 5_000, 10, 100)))
                .singleElement()
                .asString()
                .doesNotContain("disk");
    }

    @Test
    void workerIsNotBlamedForMoreRecordsOrForAWarmUp() {
        assertThat(findings(span("w3", 2, 9_000, 10, 900))).isEmpty();
        assertThat(findings(span("w3", 2, 2_500, 10, 100))).isEmpty();
    }
}
