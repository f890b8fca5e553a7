package dev.jangada.console.view;

import static dev.jangada.master.leader.SampleCluster.W2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.state.Job;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.protocol.v1.AttemptRow;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AttemptsViewTest {
    private final SampleCluster cluster = new SampleCluster();

    @Test
    void nextPageBeginsWhereTheLastOneEnded() {
        Job job = cluster.job("ana", Map.of(), 5_001);
        for (int i = 0; i <= 5_000; i++) {
            cluster.reduce(job, i, 1, i, "");
        }

        var first = AttemptsView.page(job, cluster.state(), 0, 0);
        var second = AttemptsView.page(job, cluster.state(), Long.parseLong(first.getNext()), 0);
        assertThat(first.getAttemptsCount()).isEqualTo(5_000);
        assertThat(second.getAttemptsList()).extracting(AttemptRow::getRecords).containsExactly(4_999L, 5_000L);
        assertThat(second.getNext()).isEmpty();
        assertThat(AttemptsView.page(job, cluster.state(), 0, cluster.now() - 299)
                        .getAttemptsList())
                .extracting(AttemptRow::getRecords)
                .hasSize(300)
                .startsWith(4_701L);
    }

    @Test
    void attemptsThatEndedEarlierAreOmitted() {
        Job job = cluster.job("ana", Map.of(), 3);
        cluster.start(job, 0, W2);
        cluster.reduce(job, 1, 10, 1, "");
        cluster.reduce(job, 2, 10, 1, "");

        assertThat(AttemptsView.page(job, cluster.state(), 0, cluster.now()).getAttemptsList())
                .extracting(row -> row.getId() + " " + row.getStartedAtMillis() + " " + row.getEndedAtMillis())
                .containsExactly("job-1/reduce/0/0 1000 0", "job-1/reduce/2/0 1010 1020");
    }
}
