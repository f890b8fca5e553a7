package dev.jangada.console.view.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Resources;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.view.FailoverView;
import dev.jangada.master.view.WorkerView;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.FailoverInfo;
import dev.jangada.protocol.v1.JobInfo;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JobExplanationTest {
    private static final JobId JOB = new JobId("job-1");
    private static final WorkerRef FIRST = new WorkerRef(new WorkerId("w1"), 1);
    private static final WorkerRef SECOND = new WorkerRef(new WorkerId("w2"), 1);

    private final Coordinator coordinator = new Coordinator(new ClusterState());
    private long term = 1;
    private long index;
    private long now;

    private void at(long millis, Command... commands) {
        now = millis;
        for (Command command : commands) {
            index++;
            assertThat(coordinator
                            .apply(new EntryPosition(term, index, now, LogFormat.latest()), command)
                            .reply())
                    .as(command.toString())
                    .isNotInstanceOf(Reply.Refused.class);
        }
    }

    private static TaskId map(int number) {
        return new TaskId(JOB, TaskKind.MAP, number);
    }

    private static Command assign(TaskId task, WorkerRef worker) {
        return new Command.AssignAttempt(task, worker, AssignmentReason.MAX_FREE_SLOTS);
    }

    private static Command commitMap(int number, int attempt, WorkerRef worker) {
        return new Command.CommitAttempt(
                map(number).attempt(attempt),
                worker,
                new AttemptResult.Mapped(CounterSet.EMPTY, 10, Optional.empty(), ShuffleSize.NONE, 0));
    }

    private static Command register(String worker) {
        return new Command.RegisterWorker(
                new WorkerId(worker),
                worker + "-a",
                new WorkerProfile("h:1", "h", "/d", 2, "0", false, Resources.NONE),
                0,
                List.of());
    }

    /** Map tasks 0 and 1 are committed on different workers. Map task 2 runs on the first worker. */
    @BeforeEach
    void runHalfOfAJob() {
        JobSpec spec = new JobSpec(
                "job",
                JobSpec.Program.builtIn("job"),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(JobSpec.Output.files("/out")),
                JobSpec.Options.DEFAULT);
        TaskId plan = new TaskId(JOB, TaskKind.PLAN, 0);
        at(1_000, new Command.BeginTerm("m1", 0), register("w1"), register("w2"));
        at(1_000, new Command.SubmitJob("t", spec), assign(plan, FIRST));
        at(
                1_500,
                new Command.AddSplits(plan.attempt(0), FIRST, 0, List.of(Blob.EMPTY, Blob.EMPTY, Blob.EMPTY)),
                new Command.CommitAttempt(
                        plan.attempt(0),
                        FIRST,
                        new AttemptResult.Planned(
                                new PlanSummary(3, 1, true, true, Blob.EMPTY, 1, 30),
                                Optional.empty(),
                                CounterSet.EMPTY)));
        at(2_000, assign(map(0), FIRST), assign(map(1), SECOND), assign(map(2), FIRST));
        at(3_000, commitMap(0, 0, FIRST), commitMap(1, 0, SECOND));
    }

    private ExplainJobResponse explain() {
        return explain(JOB);
    }

    private ExplainJobResponse explain(JobId job) {
        ClusterState state = coordinator.state();
        return JobExplanation.of(state.job(job).orElseThrow(), state, SoftState.none(), ZoneOffset.UTC, 0)
                .build();
    }

    private void failover() {
        term = 5;
        at(4_930, new Command.BeginTerm("m3", 930));
    }

    @Test
    void failoverThatCostNothingSaysSo() {
        failover();
        at(5_000, commitMap(2, 0, FIRST), assign(new TaskId(JOB, TaskKind.REDUCE, 0), SECOND));
        assertThat(explain().getFindingsList())
                .containsExactly(
                        "Leader changed from m1 to m3 at 00:00:04: no leader for 0.93 s; no finished task ran again"
                                + " because of it.");
        FailoverInfo last = FailoverView.last(coordinator.state()).orElseThrow();
        assertThat(last.getPreviousLeaderId()).isEqualTo("m1");
        assertThat(last.getOutageMillis()).isEqualTo(930);
    }

    @Test
    void failoverIsNotLinkedToTheLossOfAWorkerThatReachedTheNewLeader() {
        failover();
        at(10_000, new Command.FenceWorker(FIRST, WorkerLoss.silentFor(5_000)));
        at(10_100, assign(map(0), SECOND));
        List<String> findings = explain().getFindingsList();
        assertThat(findings.get(0)).endsWith("no finished task ran again because of it.");
        assertThat(findings)
                .contains("Worker w1 was lost at 00:00:10 (silent for 5000 ms), with 1 finished task and 1"
                        + " running attempt.");
    }

    @Test
    void workersThatMissTheNewLeaderAreOneFindingAndTheCostOfTheFailover() {
        failover();
        WorkerLoss reason = WorkerLoss.of(WorkerLoss.Kind.MISSED_NEW_LEADER);
        at(10_000, new Command.FenceWorker(FIRST, reason), new Command.FenceWorker(SECOND, reason));

        assertThat(explain().getFindingsList()).hasSize(2);
        assertThat(explain().getFindings(0)).contains("workers that did not reach the new leader were lost");
        assertThat(explain().getFindings(1)).startsWith("Workers w1 and w2 were lost, first at ");
    }

    @Test
    void failoverIsNotLinkedToAWorkerThatMissedAnEarlierLeader() {
        failover();
        at(10_000, new Command.SuspectWorker(FIRST, WorkerLoss.of(WorkerLoss.Kind.MISSED_NEW_LEADER), List.of()));
        term++;
        at(20_000, new Command.BeginTerm("m2", 500), new Command.GiveUpOutputs(JOB, FIRST));

        assertThat(explain().getFindingsList())
                .filteredOn(finding -> finding.startsWith("Leader changed from m3 to m2"))
                .singleElement()
                .asString()
                .contains("no finished task ran again because of it");
    }

    @Test
    void tasksThatFailAlikeAreOneFinding() {
        JobId many = new JobId("job-2");
        TaskId plan = new TaskId(many, TaskKind.PLAN, 0);
        JobSpec spec = new JobSpec(
                "many",
                JobSpec.Program.builtIn("job"),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(JobSpec.Output.files("/many")),
                JobSpec.Options.DEFAULT);
        at(4_000, new Command.SubmitJob("many", spec), assign(plan, SECOND));
        at(
                4_000,
                new Command.AddSplits(plan.attempt(0), SECOND, 0, Collections.nCopies(30, Blob.EMPTY)),
                new Command.CommitAttempt(
                        plan.attempt(0),
                        SECOND,
                        new AttemptResult.Planned(
                                new PlanSummary(30, 1, true, true, Blob.EMPTY, 1, 30),
                                Optional.empty(),
                                CounterSet.EMPTY)));
        for (int i = 0; i < 30; i++) {
            TaskId map = new TaskId(many, TaskKind.MAP, i);
            Failure failure = new Failure(Failure.Kind.ENVIRONMENT, "cannot write file " + i, "");
            at(5_000, assign(map, FIRST), new Command.FailAttempt(map.attempt(0), FIRST, failure));
        }

        assertThat(explain(many).getFindingsList())
                .singleElement()
                .asString()
                .startsWith("30 tasks failed in the same way, 30 times, on w1.")
                .contains("cannot write file 29");
    }

    @Test
    void manyFailoversThatCostNothingAreSummedUp() {
        for (int i = 0; i < 10; i++) {
            term++;
            at(5_000 + i * 1_000, new Command.BeginTerm("m" + (2 + i % 2), 500));
        }

        assertThat(explain().getFindingsList())
                .singleElement()
                .asString()
                .endsWith("The job saw 10 elections in total.");
    }

    @Test
    void eachOfManyLostTasksCountsOnce() {
        JobId many = new JobId("job-2");
        TaskId plan = new TaskId(many, TaskKind.PLAN, 0);
        JobSpec spec = new JobSpec(
                "many",
                JobSpec.Program.builtIn("job"),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(JobSpec.Output.files("/many")),
                JobSpec.Options.DEFAULT);
        at(4_000, new Command.SubmitJob("many", spec), assign(plan, SECOND));
        at(
                4_000,
                new Command.AddSplits(plan.attempt(0), SECOND, 0, Collections.nCopies(250, Blob.EMPTY)),
                new Command.CommitAttempt(
                        plan.attempt(0),
                        SECOND,
                        new AttemptResult.Planned(
                                new PlanSummary(250, 1, true, true, Blob.EMPTY, 1, 30),
                                Optional.empty(),
                                CounterSet.EMPTY)));
        for (int i = 0; i < 250; i++) {
            TaskId map = new TaskId(many, TaskKind.MAP, i);
            AttemptResult result =
                    new AttemptResult.Mapped(CounterSet.EMPTY, 10, Optional.empty(), ShuffleSize.NONE, 0);
            at(5_000, assign(map, FIRST), new Command.CommitAttempt(map.attempt(0), FIRST, result));
        }
        at(10_000, new Command.FenceWorker(FIRST, WorkerLoss.silentFor(5_000)));
        for (int i = 0; i < 30; i++) {
            at(10_100, assign(new TaskId(many, TaskKind.MAP, i), SECOND));
        }
        assertThat(explain(many).getFindingsList()).anyMatch(finding -> finding.endsWith("with 250 finished tasks."));
    }

    @Test
    void failedTaskSaysHowOftenAndWhatBecameOfIt() {
        Failure failure = new Failure(Failure.Kind.USER_CODE, "no number in line 3", "tail");
        at(4_000, new Command.FailAttempt(map(2).attempt(0), FIRST, failure));
        at(5_000, assign(map(2), SECOND));
        at(6_000, commitMap(2, 1, SECOND));
        assertThat(explain().getFindingsList())
                .containsExactly("Task map 2 failed once, on w1: no number in line 3; attempt 1 succeeded on w2.");
        assertThat(explain().getTasksList()).anyMatch(task -> task.getIndex() == 2 && task.getAttemptsCount() == 2);
    }

    @Test
    void speculativeAttemptIsExplainedWithReasonAndWinner() {
        var silent = new AssignmentReason.Speculating(
                AssignmentReason.Symptom.SILENT, map(2).attempt(0), FIRST, 10_000, 0, Optional.empty(), 0);
        String started = "Task map 2 got a speculative attempt on w2, because job-1/map/2/0 on w1 has given no sign"
                + " of life for 10.0 s";
        at(4_000, new Command.AssignAttempt(map(2), SECOND, silent, true));
        assertThat(explain().getFindingsList()).containsExactly(started + "; it is still running.");
        at(5_000, commitMap(2, 1, SECOND));
        assertThat(explain().getFindingsList()).containsExactly(started + "; it won.");
        assertThat(explain().getHistoryList())
                .anyMatch(entry -> entry.getText().contains("job-1/map/2/1 committed first"));
    }

    @Test
    void onlyTheThreeMostCostlyFindingsAreShown() {
        for (int i = 0; i < 3; i++) { // Each attempt fails in its own way, after 1, 3 and 2 seconds.
            TaskId task = i == 0 ? map(2) : map(i - 1);
            if (i == 1) {
                at(
                        now,
                        new Command.FenceWorker(FIRST, WorkerLoss.silentFor(5_000)),
                        new Command.FenceWorker(SECOND, WorkerLoss.silentFor(5_000)),
                        register("w3"));
            }
            WorkerRef worker = i == 0 ? FIRST : new WorkerRef(new WorkerId("w3"), 1);
            if (i > 0) {
                at(now, assign(task, worker));
            }
            at(now, new Command.StartAttempt(task.attempt(Math.min(i, 1)), worker));
            Failure failure = new Failure(
                    Failure.Kind.USER_CODE, List.of("short", "long", "medium").get(i), "");
            at(
                    now + List.of(1_000, 3_000, 2_000).get(i),
                    new Command.FailAttempt(task.attempt(Math.min(i, 1)), worker, failure));
        }

        ClusterState state = coordinator.state();
        var explained = JobExplanation.of(state.job(JOB).orElseThrow(), state, SoftState.none(), ZoneOffset.UTC, now);
        assertThat(explained.getFindingsList())
                .extracting(finding -> finding.substring(finding.lastIndexOf(' ') + 1))
                .containsExactly("long.", "medium.", "pause.");
        assertThat(explained.getMinorFindingsList())
                .hasSize(2)
                .first()
                .asString()
                .endsWith("short.");
    }

    @Test
    void excludedWorkerIsNamedWithTheReason() {
        Failure failure = new Failure(Failure.Kind.ENVIRONMENT, "no space left", "");
        TaskId reduce = new TaskId(JOB, TaskKind.REDUCE, 0);
        at(4_000, new Command.FailAttempt(map(2).attempt(0), FIRST, failure), assign(map(2), SECOND));
        at(5_000, commitMap(2, 1, SECOND), assign(reduce, FIRST));
        at(6_000, new Command.FailAttempt(reduce.attempt(0), FIRST, failure), assign(reduce, SECOND));
        at(
                7_000,
                new Command.CommitAttempt(
                        reduce.attempt(1),
                        SECOND,
                        new AttemptResult.Reduced(CounterSet.EMPTY, new PartMetadata("part-r-00000", 1, 1, 0), 3)));
        String reason = "excluded from job-1: job-1/map/2, job-1/reduce/0 failed there and succeeded elsewhere";
        assertThat(explain().getFindingsList()).contains("Worker w1 gets no tasks: " + reason + ".");
        assertThat(WorkerView.all(coordinator.state(), SoftState.none(), 0, 0))
                .extracting(worker -> worker.getReason())
                .containsExactly(reason, "");
    }

    @Test
    void progressCountsMapsAndReducesByTheirShare() {
        JobInfo job = explain().getJob();
        assertThat(job.getProgress()).isBetween(0.39, 0.41);
        assertThat(job.getStagesList()).extracting(stage -> stage.getTasks()).containsExactly(1, 3, 1, 1);
    }
}
