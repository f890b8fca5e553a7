package dev.jangada.console.view.explain;

import static dev.jangada.master.leader.SampleCluster.W1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.console.view.AttemptsView;
import dev.jangada.console.view.GraphView;
import dev.jangada.console.view.LogView;
import dev.jangada.console.view.StepsView;
import dev.jangada.core.command.Command;
import dev.jangada.core.report.Failure;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Invariants;
import dev.jangada.core.state.Job;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.master.view.JobView;
import dev.jangada.master.view.ResponseDates;
import dev.jangada.protocol.v1.AttemptLog;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.JobInfo;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the views of a job that ended long ago. */
class SummarizedJobTest {
    private static final long DAY = 86_400_000;

    private final SampleCluster cluster = new SampleCluster();
    private final Job job = cluster.job("ana", Map.of(), 2);

    private ExplainJobResponse explain() {
        return JobExplanation.of(job, cluster.state(), cluster.soft(), ZoneOffset.UTC, cluster.now())
                .build();
    }

    private JobInfo summarize() throws MalformedMessageException {
        JobInfo before = JobView.details(job, cluster.state(), cluster.soft());
        cluster.apply(new Command.SummarizeJob(job.id()));
        Invariants.check(cluster.state());
        assertThat(ClusterState.of(Codecs.STATE.decode(
                                Codecs.STATE.encode(cluster.state().image())))
                        .hash())
                .isEqualTo(cluster.state().hash());

        JobInfo after = JobView.details(job, cluster.state(), cluster.soft());
        assertThat(after.toBuilder().clearSummarized().clearProgress().build())
                .isEqualTo(before.toBuilder()
                        .clearStages()
                        .clearParts()
                        .clearProgress()
                        .build());
        assertThat(new StepsView(job, cluster.now()).list().getStepsCount()).isEqualTo(1);
        assertThat(AttemptsView.page(job, cluster.state(), 0, 0).getAttemptsList())
                .isEmpty();
        assertThat(GraphView.of(job, cluster.state(), cluster.soft(), cluster.now()))
                .isNotNull();
        assertThat(explain().getFindings(0)).startsWith("Only the summary of this job is kept.");
        return after;
    }

    @Test
    void failedJobStillTellsItsCauseAndItsLog() throws MalformedMessageException {
        cluster.reduce(job, 0, 1_000, 5_000, "'a'");
        cluster.apply(new Command.FailAttempt(
                cluster.start(job, 1, W1), W1, new Failure(Failure.Kind.PERMANENT, "no number", "at Parse.java:7")));

        assertThat(summarize().getReason()).contains("no number");
        assertThat(explain().getSummary().getMessage()).contains("no number");
        var logs = LogView.of(job, cluster.state(), cluster.soft(), "", Map.of());
        assertThat(logs.getLogsList()).extracting(AttemptLog::getText).containsExactly("at Parse.java:7");
        assertThat(logs.getGaps(0)).contains("only the summary");
        assertThat(LogView.holders(job, cluster.state(), cluster.soft(), "")).contains("w1");
    }

    @Test
    void successfulJobKeepsTheTotalsOfItsOutput() throws MalformedMessageException {
        cluster.reduce(job, 0, 1_000, 5_000, "'a'");
        cluster.reduce(job, 1, 1_000, 5_000, "'a'");

        JobInfo info = summarize();
        assertThat(info.getSummarized().getParts()).isEqualTo(2);
        assertThat(info.getSummarized().getRecords()).isEqualTo(2);
    }

    @Test
    void outageChangesLaterDatesButNotTheDuration() {
        cluster.reduce(job, 0, 1_000, 5_000, "'a'");
        cluster.apply(new Command.RecordTime(2 * DAY, cluster.now()));
        cluster.reduce(job, 1, 1_000, 5_000, "'a'");

        ExplainJobResponse shown = ResponseDates.of(explain(), cluster.state().dates());
        assertThat(shown.getJob().getSubmittedAtMillis()).isEqualTo(1_000);
        assertThat(shown.getJob().getFinishedAtMillis()).isEqualTo(2 * DAY + 3_000);
        assertThat(shown.getHistory(shown.getHistoryCount() - 1).getAtMillis()).isEqualTo(2 * DAY + 3_000);
        assertThat(shown.getJob().getDurationMillis()).isEqualTo(2_000);
    }
}
