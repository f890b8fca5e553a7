package dev.jangada.console.view.explain;

import static dev.jangada.master.leader.SampleCluster.W1;
import static dev.jangada.master.leader.SampleCluster.W2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.jangada.console.view.AttemptsView;
import dev.jangada.console.view.GraphView;
import dev.jangada.console.view.StepsView;
import dev.jangada.console.view.diagnosis.ClusterDiagnosis;
import dev.jangada.core.command.Command;
import dev.jangada.core.policy.OutputWait;
import dev.jangada.core.policy.Uploads;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.summary.StageSummary;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.view.JobView;
import dev.jangada.master.view.WorkerView;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.testsupport.Slow;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Counts the tasks that periodic work visits. The count must not grow with the size of a stage. */
@Slow
class RoutineCostTest {
    private static final int SMALL = 12_000;
    private static final int LARGE = 36_000;

    /** The sizes of two samples differ a little. */
    private static final long SLACK = 500;

    /** Runs a job, and records the visits of each routine at several of its moments. */
    private static final class Run {
        private final SampleCluster cluster = new SampleCluster();
        private final Map<String, Long> visits = new LinkedHashMap<>();
        private final Job job;

        Run(int tasks) {
            job = cluster.jobWithMaps(tasks, tasks);
            for (int i = 0; i < tasks / 2 - 1; i++) {
                cluster.map(job, 1, W1, W2);
            }
            cluster.pass(20_000);
            measure("waiting for a slot");
            cluster.map(job, 1, W1, W2);
            for (int i = 0; i < tasks - 2; i++) {
                cluster.reduce(job, i, 1, 10, "");
            }
            cluster.start(job, tasks - 2, W1);
            measure("reducing");
            cluster.apply(new Command.DrainWorker(W1.worker()));
            measure("uploading");
            cluster.suspect(W2);
            measure("waiting for a worker");
        }

        private void measure(String moment) {
            ClusterState state = cluster.state();
            SoftState soft = cluster.soft();
            long now = cluster.now();
            ResponseHeader header = ResponseHeader.getDefaultInstance();
            count("cluster status, " + moment, () -> ClusterDiagnosis.of(header, state, soft, List.of(), now));
            count("job status, " + moment, () -> JobView.details(job, state, soft));
            count("workers, " + moment, () -> WorkerView.all(state, soft, 0, now));
            count("explanation, " + moment, () -> JobExplanation.of(job, state, soft, ZoneOffset.UTC, now));
            count("graph, " + moment, () -> GraphView.of(job, state, soft, now));
            count("new attempts, " + moment, () -> AttemptsView.page(job, state, 0, now + 1));
            count("steps, " + moment, () -> new StepsView(job, now).list());
            count(
                    "uploads, " + moment,
                    () -> Uploads.due(state, state.trusted(W1).orElseThrow(), 16, now));
            count("wait for outputs, " + moment, () -> new OutputWait(0, 60_000, 0).expired(state, 0, _ -> true, now));
        }

        private void count(String routine, Supplier<?> work) {
            long before = allVisits();
            assertThat(work.get()).isNotNull();
            visits.put(routine, allVisits() - before);
        }

        private long allVisits() {
            return job.allStages().stream().mapToLong(Stage::visits).sum();
        }
    }

    @Test
    void noRoutineVisitsMoreTasksOfALargerStage() {
        Map<String, Long> small = new Run(SMALL).visits;
        List<String> grown = new ArrayList<>();

        new Run(LARGE).visits.forEach((routine, visits) -> {
            if (visits > small.getOrDefault(routine, 0L) + SLACK) {
                grown.add(routine + ": from " + small.get(routine) + " to " + visits);
            }
        });

        assertThat(grown).isEmpty();
    }

    @Test
    void sampleOfALargeStageStillHasItsHotKey() {
        SampleCluster cluster = new SampleCluster();
        Job job = cluster.job("ana", Map.of(), SMALL);
        for (int i = 0; i < SMALL - 1; i++) {
            boolean isHot = i == 7;
            cluster.reduce(job, i, isHot ? 9_000 : 10, isHot ? 120_000 : 10, isHot ? "'the'" : "");
        }

        var explained = JobExplanation.of(job, cluster.state(), cluster.soft(), ZoneOffset.UTC, cluster.now());
        StageSummary stage = new StepsView(job, cluster.now())
                .details(1)
                .orElseThrow()
                .stages()
                .get(0);

        assertThat(explained.getSummary().getMessage()).contains("reduce 7 on w1 read 50 %", "11,999 finished");
        assertThat(explained.getTasksList()).extracting(task -> task.getIndex()).contains(SMALL - 1);
        assertThat(stage.of(StageSummary.Measure.RUN_MILLIS).median()).isEqualTo(10);
        assertThat(stage.of(StageSummary.Measure.RUN_MILLIS).sum()).isCloseTo(129_000, withinPercentage(1));
    }

    @Test
    void storedSummaryOfAVeryLargeStageHasItsSlowestTask() {
        int tasks = 50_001;
        SampleCluster cluster = new SampleCluster();
        Job job = cluster.job("ana", Map.of(), tasks);
        for (int i = 0; i < tasks; i++) {
            cluster.reduce(job, i, i == 7 ? 9_000 : 10, 10, "");
        }

        StageSummary stage = job.summaries().details().get(0).stages().get(0);

        assertThat(stage.finished()).isEqualTo(tasks);
        assertThat(stage.slowest().get(0).task()).isEqualTo(7);
        assertThat(stage.of(StageSummary.Measure.RUN_MILLIS).median()).isEqualTo(10);
    }
}
