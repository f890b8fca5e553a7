package dev.jangada.master.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanOutline;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.TaskUsage;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.summary.AttemptSpan;
import dev.jangada.core.summary.Quantiles;
import dev.jangada.core.summary.StageSummary;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.core.summary.StepSummaries;
import dev.jangada.protocol.v1.SavedSummaries;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Slow;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Runs loops through the core, and checks what their summaries keep and how large they get. */
class StepSummariesTest {
    private static final Codec<StepSummaries, SavedSummaries> CODEC =
            Codecs.of(StepSummaries.class, SavedSummaries.getDefaultInstance());

    private static final WorkerRef WORKER = new WorkerRef(SampleCommands.WORKER, 1);

    private final Coordinator coordinator = new Coordinator(new ClusterState());
    private long index;
    private long nowMillis = 1_700_000_000_000L;

    private void apply(Command command) {
        assertThat(coordinator
                        .apply(new EntryPosition(1, ++index, nowMillis, LogFormat.latest()), command)
                        .reply())
                .isNotInstanceOf(Reply.Refused.class);
    }

    private Job submit() {
        apply(new Command.RegisterWorker(WORKER.worker(), "a", SampleCommands.profile(), 0, List.of()));
        JobSpec.Options options = SampleCommands.spec("loop").options();
        apply(new Command.SubmitJob(
                "t" + index,
                new JobSpec(
                        "loop",
                        JobSpec.Program.builtIn("Loop"),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        options.withCheckpointMillis(0))));
        return coordinator
                .state()
                .job(new JobId("job-" + coordinator.state().jobsSubmitted()))
                .orElseThrow();
    }

    /** Runs one iteration, in which reduce task {@code i} takes {@code (i + 1) * millis}. */
    private void iteration(Job job, int iteration, int reduces, long millis) {
        StepId step = job.currentStep().id();
        PlanSummary plan = new PlanSummary(0, reduces, true, false, Blob.EMPTY, 0, 0)
                .withLabel(Optional.of(new StepLabel("sum (Loop.java:9)", Optional.empty(), iteration, 100_000)))
                .withOutline(new PlanOutline(2, List.of(), Blob.copyOf(new byte[300]), Blob.copyOf(new byte[900])));
        run(
                new TaskId(step, TaskKind.PLAN, 0),
                0,
                new AttemptResult.Planned(
                        plan, Optional.of(new NextStep(Blob.copyOf(new byte[1]), List.of())), CounterSet.EMPTY));
        for (int task = 0; task < reduces; task++) {
            CounterSet counters = new CounterSet(new TreeMap<>(Map.of("reduce.input.records", task + 1L, "moved", 1L)));
            run(
                    new TaskId(step, TaskKind.REDUCE, task),
                    (task + 1) * millis,
                    new AttemptResult.Intermediate(counters, 8, 0, ShuffleSize.NONE));
        }
    }

    private void run(TaskId task, long millis, AttemptResult result) {
        apply(new Command.AssignAttempt(task, WORKER, AssignmentReason.MAX_FREE_SLOTS));
        nowMillis += millis;
        apply(new Command.CommitAttempt(
                task.attempt(0),
                WORKER,
                result,
                new AttemptStatistics(millis, "the", 5_000, new TaskUsage(millis / 2, 1, 0, 7))));
    }

    @Test
    void summaryHasQuantilesAndTheSlowestTasksAndSurvivesASnapshot() throws Exception {
        Job job = submit();
        iteration(job, 1, 200, 10);
        iteration(job, 2, 1, 10);
        StepSummaries summaries = job.summaries();
        assertThat(summaries.steps().get(0).counters().values()).containsEntry("moved", 200L);
        assertThat(summaries.steps().get(0).resultRecords()).isEqualTo(200 * 7);
        StepDetails details = summaries.details().get(0);
        StageSummary reduces = details.stages().get(0);
        assertThat(reduces.of(StageSummary.Measure.RUN_MILLIS))
                .isEqualTo(new Quantiles(10, 500, 1_000, 1_500, 1_900, 2_000, 201_000));
        assertThat(reduces.slowest()).extracting(AttemptSpan::task).containsExactly(199, 198, 197);
        assertThat(details.timeline()).extracting(AttemptSpan::count).containsExactly(1, 200);
        assertThat(CODEC.decode(CODEC.encode(summaries))).isEqualTo(summaries);
    }

    @Test
    @Slow
    void longLoopStaysWithinItsLimitAndKeepsItsTotalsAndItsSlowestRound() {
        Job job = submit();
        int iterations = 3_000;
        for (int iteration = 1; iteration <= iterations; iteration++) {
            iteration(job, iteration, 4, iteration == 77 ? 900 : 10);
            assertThat(job.summaries().bytes()).isLessThanOrEqualTo(Limits.SUMMARY_BYTES_PER_JOB);
        }
        StepSummaries summaries = job.summaries();
        assertThat(summaries.steps()).hasSizeBetween(500, iterations - 1).allMatch(step -> step.iterations() <= 4);
        assertThat(summaries.steps().stream()
                        .mapToLong(step -> step.counters().values().getOrDefault("moved", 0L))
                        .sum())
                .isEqualTo(4L * iterations);
        assertThat(summaries.details())
                .hasSizeLessThan(iterations)
                .extracting(StepDetails::number)
                .contains(77);
        assertThat((long) CODEC.encode(summaries).getSerializedSize()).isLessThanOrEqualTo(summaries.bytes());
        assertThat(summaries.within(1_000).bytes()).isLessThanOrEqualTo(1_000);
    }

    @Test
    @LongForm
    void summariesOfAllJobsShareOneLimit() {
        for (int jobs = 0; jobs < 14; jobs++) {
            Job job = submit();
            for (int iteration = 1; iteration <= 200; iteration++) {
                iteration(job, iteration, 100, 1);
            }
            apply(new Command.CancelJob(job.id(), "enough"));
        }
        LongSummaryStatistics bytes = coordinator.state().jobs().stream()
                .mapToLong(job -> job.summaries().bytes())
                .summaryStatistics();
        assertThat(bytes.getSum()).isBetween(Limits.SUMMARY_BYTES * 3 / 4, Limits.SUMMARY_BYTES);
        assertThat(bytes.getMin()).isGreaterThan(Limits.SUMMARY_BYTES_PER_JOB / 8);
    }
}
