package dev.jangada.console.view.diagnosis;

import static dev.jangada.master.leader.SampleCluster.W1;
import static dev.jangada.master.leader.SampleCluster.W2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.console.view.Problems;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PoisonRecord;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Job;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Severity;
import dev.jangada.protocol.v1.StageDistribution;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobDiagnosisTest {
    private final SampleCluster cluster = new SampleCluster();
    private final Job job = cluster.job("ana", Map.of(), 2);

    private Problem summary() {
        return JobDiagnosis.of(
                job, cluster.state(), cluster.soft(), new WaitReasons(cluster.state(), cluster.soft(), cluster.now()));
    }

    private StageDistribution spread() {
        return Skew.of(job).get(0);
    }

    private void failAtARecord() {
        cluster.apply(new Command.FailAttempt(
                cluster.start(job, 0, W1),
                W1,
                new Failure(Failure.Kind.USER_CODE, "no number", "", Optional.of(new PoisonRecord(1, "key a")))));
    }

    @Test
    void successCountsWhatFailedOnTheWay() {
        failAtARecord();
        cluster.reduce(job, 0, 1_000, 5_000, "'a'");
        cluster.reduce(job, 1, 1_000, 6_000, "'b'");

        assertThat(summary().getMessage())
                .isEqualTo("job-1 (count, user ana) succeeded in 2.0 s, despite 1 failed attempt.");
        assertThat(spread().getSkewed()).isFalse();
    }

    @Test
    void failureLeadsToTheLogOfItsAttempt() {
        failAtARecord();
        failAtARecord();

        assertThat(summary().getMessage()).contains("failed: ", "no number");
        assertThat(summary().getRemedy()).contains("--skip-records");
        assertThat(summary().getCommand()).isEqualTo("jangada jobs logs job-1 job-1/reduce/0/1");
    }

    @Test
    void heldJobIsNotSaidToKeepWorkThatItNeverFinished() {
        JobId id = cluster.state().nextJobId();
        TaskId plan = new TaskId(id, TaskKind.PLAN, 0);
        TaskId reduce = new TaskId(id, TaskKind.REDUCE, 0);
        JobSpec spec = new JobSpec(
                "script",
                JobSpec.Program.builtIn("d"),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(JobSpec.Output.files("/out")),
                new JobSpec.Options(2, 9, true, 0, 0, 0, 0, new HoldPolicy(0, 1_000)));
        cluster.apply(
                new Command.SubmitJob("held", spec),
                new Command.AssignAttempt(plan, W1, AssignmentReason.MAX_FREE_SLOTS),
                new Command.CommitAttempt(
                        plan.attempt(0),
                        W1,
                        new AttemptResult.Planned(
                                new PlanSummary(0, 1, true, true, Blob.EMPTY, 1, 1),
                                Optional.empty(),
                                CounterSet.EMPTY)),
                new Command.AssignAttempt(reduce, W1, AssignmentReason.MAX_FREE_SLOTS));
        cluster.pass(60_000);
        cluster.apply(
                new Command.FailAttempt(reduce.attempt(0), W1, new Failure(Failure.Kind.PERMANENT, "no number.", "")));

        Problem held =
                JobDiagnosis.failure(cluster.state().job(id).orElseThrow()).orElseThrow();
        assertThat(held.getMessage()).contains("failed and is held").endsWith("no number (in job-2/reduce/0/0 on w1).");
        assertThat(held.getRemedy()).startsWith("It keeps no results.").doesNotContain("--jar");
    }

    @Test
    void cancellingIsNoProblem() {
        cluster.apply(new Command.CancelJob(job.id(), ""));

        assertThat(summary()).isEqualTo(Problems.healthy("job/job-1", "job-1 (count, user ana) was cancelled."));
    }

    @Test
    void jobThatWaitsForTenSecondsLearnsWhoHasTheSlots() {
        Job other = cluster.job("bob", Map.of(), 2);
        cluster.start(other, 0, W1);
        cluster.start(other, 1, W2);
        cluster.pass(9_999);
        assertThat(summary().getSeverity()).isEqualTo(Severity.HEALTHY);

        cluster.pass(1);
        assertThat(summary().getMessage())
                .endsWith("all slots are busy: 2 of 2. Slots in use: job-2 (count, user bob) has 2.");
    }

    @Test
    void jobThatWaitsBesideFreeSlotsIsPromisedNothing() {
        cluster.pass(10_000);

        assertThat(summary().getMessage()).contains("2 of 2 slots are free").doesNotContain("about to");
        assertThat(summary().getRemedy()).doesNotContain("Start a worker");
    }

    @Test
    void drainedWorkerIsNotSaidToBeMissing() {
        cluster.apply(
                new Command.FenceWorker(W1, WorkerLoss.silentFor(5_000)),
                new Command.DrainWorker(W2.worker()),
                new Command.RetireWorker(W2.worker()));
        cluster.pass(10_000);

        assertThat(summary().getMessage()).endsWith("the only worker is draining or drained.");
    }

    @Test
    void hotKeyIsNamedWithItsShare() {
        cluster.reduce(job, 0, 100, 1_000, "");
        cluster.reduce(job, 1, 2_000, 9_000, "'the'");

        assertThat(summary().getMessage())
                .contains("had a hot key", "reduce 1 on w1 read 90 %", "'the' alone has 4,500 values");
    }

    @Test
    void hotKeyIsNamedIfTheJobHasOneReduceTask() {
        Job single = cluster.job("bob", Map.of(), 1);
        cluster.reduce(single, 0, 30_000, 400_000, "'anonymous'");

        assertThat(Skew.problem(single, cluster.state(), cluster.soft())
                        .orElseThrow()
                        .getMessage())
                .contains("only reduce task", "'anonymous' has 200,000 of its 400,000 values");
    }

    @Test
    void singleReduceTaskThatIsFastIsNoProblem() {
        Job single = cluster.job("bob", Map.of(), 1);
        cluster.reduce(single, 0, 2_000, 400_000, "'anonymous'");

        assertThat(Skew.problem(single, cluster.state(), cluster.soft())).isEmpty();
    }

    @Test
    void longTaskThatRanAloneIsAdvisedToRepartition() {
        Job single = cluster.job("bob", Map.of(), 1);
        cluster.reduce(single, 0, 30_000, 2_000, "");

        assertThat(Skew.of(single))
                .filteredOn(StageDistribution::getSkewed)
                .singleElement()
                .extracting(StageDistribution::getMessage)
                .asString()
                .contains("only reduce task", "only one slot", "repartition(n)");
        assertThat(Skew.problem(single, cluster.state(), cluster.soft())).isEmpty();
    }

    @Test
    void slowTaskIsNotBlamedOnAKey() {
        cluster.reduce(job, 0, 1_000, 5_000, "'a'");
        cluster.reduce(job, 1, 9_000, 5_000, "'b'");

        assertThat(spread().getMessage()).contains("reduce 1 on w1 took 9.0 s", "Its worker may be slow");
        assertThat(summary().getSeverity()).isEqualTo(Severity.HEALTHY);
    }
}
