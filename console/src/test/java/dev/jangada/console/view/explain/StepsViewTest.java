package dev.jangada.console.view.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Resources;
import dev.jangada.console.view.LogView;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.view.JobView;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.StageInfo;
import dev.jangada.protocol.v1.StepsInfo;
import dev.jangada.protocol.v1.TaskStage;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a job with several steps appears as one job. */
class StepsViewTest {
    private static final JobId JOB = new JobId("job-1");
    private static final StepId FIRST = StepId.first(JOB);
    private static final StepId SECOND = StepId.parse("job-1-2");
    private static final StepId AGAIN = StepId.parse("job-1-3");
    private static final WorkerRef ONE = new WorkerRef(new WorkerId("w1"), 1);
    private static final WorkerRef TWO = new WorkerRef(new WorkerId("w2"), 1);

    private final Coordinator coordinator = new Coordinator(new ClusterState());
    private long term = 1;
    private long index;

    private void after(Command... commands) {
        for (Command command : commands) {
            index++;
            assertThat(coordinator
                            .apply(new EntryPosition(term, index, 1_000 * index, LogFormat.latest()), command)
                            .reply())
                    .as(command.toString())
                    .isNotInstanceOf(Reply.Refused.class);
        }
    }

    private static CounterSet words(long number) {
        return new CounterSet(new TreeMap<>(Map.of("words", number)));
    }

    private void run(TaskId task, WorkerRef worker, AttemptResult result) {
        int attempt = task(task);
        after(
                new Command.AssignAttempt(task, worker, AssignmentReason.MAX_FREE_SLOTS),
                new Command.CommitAttempt(task.attempt(attempt), worker, result));
    }

    private int task(TaskId task) {
        return coordinator.state().task(task).map(known -> known.started()).orElse(0);
    }

    private void plan(StepId step, boolean goesOn) {
        TaskId plan = new TaskId(step, TaskKind.PLAN, 0);
        after(new Command.AssignAttempt(plan, ONE, AssignmentReason.MAX_FREE_SLOTS));
        after(
                new Command.AddSplits(plan.attempt(0), ONE, 0, List.of(Blob.EMPTY)),
                new Command.CommitAttempt(
                        plan.attempt(0),
                        ONE,
                        new AttemptResult.Planned(
                                new PlanSummary(1, 1, true, true, Blob.EMPTY, 1, 30)
                                        .withLabel(Optional.of(
                                                new StepLabel("count (X.java:9)", Optional.empty(), 4, 50))),
                                goesOn ? Optional.of(new NextStep(Blob.EMPTY, List.of())) : Optional.empty(),
                                CounterSet.EMPTY)));
    }

    private static TaskId map(StepId step) {
        return new TaskId(step, TaskKind.MAP, 0);
    }

    private static TaskId reduce(StepId step) {
        return new TaskId(step, TaskKind.REDUCE, 0);
    }

    @BeforeEach
    void runTheFirstStep() {
        after(new Command.BeginTerm("m1", 0), register("w1"), register("w2"));
        after(new Command.SubmitJob(
                "t",
                new JobSpec(
                        "job",
                        JobSpec.Program.builtIn("job"),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.of(JobSpec.Output.files("/out")),
                        JobSpec.Options.DEFAULT)));
        plan(FIRST, true);
        run(map(FIRST), ONE, new AttemptResult.Mapped(words(3), 10, Optional.empty(), ShuffleSize.NONE, 0));
        run(reduce(FIRST), TWO, new AttemptResult.Intermediate(words(4), 10, 1, ShuffleSize.NONE));
    }

    private static Command register(String worker) {
        return new Command.RegisterWorker(
                new WorkerId(worker),
                worker + "-a",
                new WorkerProfile("h:1", "h", "/d", 2, "0", false, Resources.NONE),
                0,
                List.of());
    }

    private Job job() {
        return coordinator.state().job(JOB).orElseThrow();
    }

    private JobInfo shown() {
        return JobView.details(job(), coordinator.state(), SoftState.none());
    }

    private ExplainJobResponse explained() {
        return JobExplanation.of(job(), coordinator.state(), SoftState.none(), ZoneOffset.UTC, 0)
                .build();
    }

    @Test
    void theStepThatRunsIsShownWithTheSumsOfAll() {
        plan(SECOND, false);
        run(map(SECOND), ONE, new AttemptResult.Mapped(words(5), 10, Optional.empty(), ShuffleSize.NONE, 0));
        JobInfo job = shown();
        assertThat(job.getState()).isEqualTo(JobPhase.RUNNING);
        assertThat(job.getSteps())
                .isEqualTo(StepsInfo.newBuilder()
                        .setNumber(2)
                        .setId("job-1-2")
                        .setCall("count (X.java:9)")
                        .setProgress(0.6)
                        .setIteration(4)
                        .setMaxIterations(50)
                        .build());
        assertThat(job.getProgress()).isBetween(0.59, 0.61);
        assertThat(job.getStagesList())
                .extracting(StageInfo::getStage)
                .containsExactly(TaskStage.PLAN, TaskStage.MAP, TaskStage.REDUCE, TaskStage.PUBLISH);
        assertThat(job.getAttemptsStarted()).isEqualTo(5);
        assertThat(job.getCountersMap()).containsEntry("words", 12L);
    }

    @Test
    void outstandingUploadsAndLostReduceOutputsAreExplained() {
        WorkerRef spot = new WorkerRef(new WorkerId("spot"), 1);
        after(new Command.RegisterWorker(
                spot.worker(), "a", new WorkerProfile("h:1", "h", "/d", 2, "0", true, Resources.NONE), 0, List.of()));
        plan(SECOND, true);
        run(map(SECOND), spot, new AttemptResult.Mapped(words(5), 10, Optional.empty(), ShuffleSize.NONE, 0));
        // The step is long, so its input on w2 is due as well.
        assertThat(explained().getFindingsList())
                .anyMatch(finding -> finding.startsWith("2 finished outputs must still be uploaded by spot, w2."));

        run(reduce(SECOND), spot, new AttemptResult.Intermediate(words(4), 10, 1, ShuffleSize.NONE));
        after(new Command.FenceWorker(spot, WorkerLoss.silentFor(5_000)));
        assertThat(explained().getFindingsList())
                .anyMatch(finding -> finding.endsWith("(silent for 5000 ms), with 2 finished tasks."));
    }

    @Test
    void partsAreThoseOfTheLastStep() {
        plan(SECOND, false);
        run(map(SECOND), ONE, new AttemptResult.Mapped(CounterSet.EMPTY, 10, Optional.empty(), ShuffleSize.NONE, 0));
        PartMetadata part = new PartMetadata("part-r-00000", 17, 170, 0);
        run(reduce(SECOND), ONE, new AttemptResult.Reduced(CounterSet.EMPTY, part, 1));
        run(new TaskId(JOB, TaskKind.PUBLISH, 0), ONE, new AttemptResult.Done());
        JobInfo job = shown();
        assertThat(job.getState()).isEqualTo(JobPhase.SUCCEEDED);
        assertThat(job.getPartsList()).extracting(shown -> shown.getRecords()).containsExactly(17L);
        assertThat(job.getAttemptsStarted()).isEqualTo(7);
    }

    @Test
    void failuresOfALaterStepAreToldWhenThatIsGone() {
        plan(SECOND, true);
        after(
                new Command.AssignAttempt(map(SECOND), ONE, AssignmentReason.MAX_FREE_SLOTS),
                new Command.FailAttempt(
                        map(SECOND).attempt(0), ONE, new Failure(Failure.Kind.USER_CODE, "no number", "last words")));
        run(map(SECOND), ONE, new AttemptResult.Mapped(CounterSet.EMPTY, 10, Optional.empty(), ShuffleSize.NONE, 0));
        run(reduce(SECOND), ONE, new AttemptResult.Intermediate(CounterSet.EMPTY, 10, 1, ShuffleSize.NONE));
        plan(AGAIN, true);
        run(map(AGAIN), ONE, new AttemptResult.Mapped(CounterSet.EMPTY, 10, Optional.empty(), ShuffleSize.NONE, 0));
        run(reduce(AGAIN), ONE, new AttemptResult.Intermediate(CounterSet.EMPTY, 10, 1, ShuffleSize.NONE));
        assertThat(coordinator.state().step(SECOND)).isEmpty();
        assertThat(shown().getAttemptsFailed()).isEqualTo(1);
        assertThat(explained().getFindingsList()).contains("Task map 0 of job-1-2 failed once, on w1: no number.");
        assertThat(LogView.of(job(), coordinator.state(), SoftState.none(), "", Map.of())
                        .getLogsList())
                .anyMatch(log -> log.getText().equals("last words")
                        && log.getAttempt().getJob().equals("job-1-2"));
    }

    @Test
    void goingBackToACheckpointSaysToWhichIteration() {
        plan(SECOND, true);
        index += 30; // Advances the time by 30 seconds.
        run(map(SECOND), ONE, new AttemptResult.Mapped(words(5), 10, Optional.empty(), ShuffleSize.NONE, 0));
        run(reduce(SECOND), TWO, new AttemptResult.Intermediate(CounterSet.EMPTY, 10, 1, ShuffleSize.NONE));
        assertThat(explained().getFindingsList()).anyMatch(finding -> finding.contains("waits for the storage"));
        after(new Command.ReportUpload(reduce(SECOND).attempt(0), TWO, UploadResult.STORED, ""));
        plan(AGAIN, true);
        run(map(AGAIN), ONE, new AttemptResult.Mapped(CounterSet.EMPTY, 10, Optional.empty(), ShuffleSize.NONE, 0));
        run(reduce(AGAIN), TWO, new AttemptResult.Intermediate(CounterSet.EMPTY, 10, 1, ShuffleSize.NONE));

        after(new Command.FenceWorker(TWO, WorkerLoss.silentFor(5_000)));

        assertThat(shown().getSteps())
                .returns(3, StepsInfo::getNumber)
                .returns(2, StepsInfo::getRollbackSteps)
                .returns(4, StepsInfo::getRollbackIteration)
                .returns(1, StepsInfo::getCheckpoints);
        assertThat(shown().getCountersMap()).containsEntry("words", 12L);
        assertThat(explained().getFindingsList())
                .anyMatch(finding ->
                        finding.startsWith("The job rolled back to its checkpoint in iteration 4, after step 2, at "));
    }

    private void failover() {
        term++;
        after(new Command.BeginTerm("m2", 900));
    }

    @Test
    void failoverThatUndidStepsDoesNotClaimThatNothingRanAgain() {
        plan(SECOND, false);
        failover();
        after(new Command.FenceWorker(TWO, WorkerLoss.of(WorkerLoss.Kind.MISSED_NEW_LEADER)));

        assertThat(explained().getFindingsList())
                .filteredOn(finding -> finding.startsWith("Leader changed"))
                .singleElement()
                .asString()
                .contains("finished work was lost")
                .doesNotContain("no finished task");
    }

    @Test
    void lostResultSaysWhatItCost() {
        plan(SECOND, false);
        after(new Command.FenceWorker(TWO, WorkerLoss.silentFor(5_000)));
        assertThat(shown().getSteps())
                .isEqualTo(StepsInfo.newBuilder()
                        .setNumber(1)
                        .setId("job-1-3")
                        .setRollbacks(1)
                        .setRollbackCause("worker w2@1 was lost for good: silent for 5000 ms")
                        .build());
        assertThat(explained().getFindingsList())
                .anySatisfy(finding -> assertThat(finding)
                        .startsWith("The job restarted from its inputs at ")
                        .contains("silent for 5000 ms")
                        .contains("1 finished step had to run again. That discarded 2 finished tasks and"));
    }

    @Test
    void lossOfAWorkerNamesTheFinishedStepsThatWentWithIt() {
        plan(SECOND, false);
        after(
                new Command.AssignAttempt(map(SECOND), TWO, AssignmentReason.MAX_FREE_SLOTS),
                new Command.FenceWorker(TWO, WorkerLoss.silentFor(5_000)));
        assertThat(explained().getFindingsList())
                .anyMatch(finding -> finding.contains("the results of finished steps and 1 running attempt"));
    }
}
