package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Invariants;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.StoredOutputs;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a cluster keeps working however often its workers are replaced. */
class WorkerChurnTest {
    private static final long LOSS_INTERVAL_MILLIS = 20_000;

    private final TestCluster world = new TestCluster();
    private long now = 1_000;

    /** Each case needs more losses than the loss budget of 100. An upload takes one second. */
    @ParameterizedTest
    @CsvSource({"30000, 2000, 800", "3600000, 2000, 800", "30000, 18000, 250"})
    void loopFinishesAlthoughAWorkerIsLostEvery20Seconds(long interval, long stepMillis, int steps) {
        Job job = runLoop(interval, stepMillis, steps);

        assertThat(job.state()).as("%s", job.failureCause()).isEqualTo(JobState.PUBLISHING);
        assertThat(job.taken().undone()).isGreaterThan(100);
        assertThat(now).as("the time that the loop took").isLessThan(3 * steps * stepMillis);
    }

    @Test
    void loopThatCompletesNoCheckpointBetweenLossesFails() {
        assertThat(runLoop(30_000, 19_500, 10).state()).isEqualTo(JobState.FAILING);
    }

    private Job runLoop(long interval, long stepMillis, int steps) {
        WorkerRef worker = world.worker("w0");
        Job job = world.state()
                .job(world.submit(JobSpec.Options.DEFAULT.withCheckpointMillis(interval)))
                .orElseThrow();
        long nextLoss = now + LOSS_INTERVAL_MILLIS;
        while (job.state().isWorking()) {
            Step step = job.currentStep();
            now += StoredOutputs.isWaiting(step) ? 1_000 : stepMillis;
            if (now < nextLoss && StoredOutputs.isWaiting(step)) {
                world.at(now);
                world.apply(
                        new Command.ReportUpload(StepResult.parts(step).get(0).id(), worker, UploadResult.STORED, ""));
            } else if (now < nextLoss) {
                run(step, worker, steps);
            } else {
                now = nextLoss;
                nextLoss += LOSS_INTERVAL_MILLIS;
                world.at(now);
                world.apply(new Command.FenceWorker(worker, WorkerLoss.silentFor(5_000)));
                worker = world.worker("w" + now);
            }
        }
        Invariants.check(world.state());
        return job;
    }

    /** Runs a step with one map task. The length of the step's cursor encodes the number of earlier steps. */
    private void run(Step step, WorkerRef worker, int steps) {
        StepId id = step.id();
        boolean isLast = false;
        if (step.plan().isEmpty()) {
            int done = step.spec().from().size() + 1;
            isLast = done == steps;
            AttemptId plan = world.run(new TaskId(id, TaskKind.PLAN, 0), worker);
            if (!isLast) {
                world.apply(new Command.AddSplits(plan, worker, 0, List.of(Blob.EMPTY)));
            }
            PlanSummary summary = new PlanSummary(isLast ? 0 : 1, 0, true, true, Blob.EMPTY, 1, 1);
            Optional<NextStep> next =
                    isLast ? Optional.empty() : Optional.of(new NextStep(Blob.copyOf(new byte[done]), List.of()));
            world.apply(new Command.CommitAttempt(
                    plan, worker, new AttemptResult.Planned(summary, next, CounterSet.EMPTY)));
        }
        if (!isLast) {
            AttemptId map = world.run(new TaskId(id, TaskKind.MAP, 0), worker);
            world.at(now);
            world.apply(new Command.CommitAttempt(
                    map, worker, new AttemptResult.Mapped(CounterSet.EMPTY, 1, Optional.empty(), ShuffleSize.NONE, 0)));
        }
    }

    @Test
    void newWorkerReplacesTheOldestDepartedOneWhenTheTableIsFull() {
        WorkerRef active = world.worker("active");
        WorkerRef drained = world.worker("drained");
        world.apply(new Command.DrainWorker(drained.worker()));
        world.apply(new Command.RetireWorker(drained.worker()));
        for (int i = 0; i < Limits.WORKERS + 10; i++) {
            world.at(++now);
            world.apply(new Command.FenceWorker(world.worker("w" + i), WorkerLoss.silentFor(5_000)));
        }

        assertThat(world.state().workers().size()).isEqualTo(Limits.WORKERS);
        assertThat(world.state().trusted(active)).isPresent();
        assertThat(world.state().worker(drained.worker())).isPresent();
        assertThat(world.state().worker(new WorkerId("w11"))).isEmpty();
        assertThat(world.state().worker(new WorkerId("w12"))).isPresent();
        assertThat(world.worker("w0").epoch()).isGreaterThan(1);
        Invariants.check(world.state());
    }

    @Test
    void thirtyThousandWorkersComeAndGoWithinADay() {
        WorkerRef early = world.worker("early");
        AttemptId map =
                world.run(new TaskId(world.planned(early, 1, 1, JobSpec.Options.DEFAULT), TaskKind.MAP, 0), early);
        world.apply(new Command.FenceWorker(early, WorkerLoss.silentFor(5_000)));
        for (int i = 1; i <= 30_000; i++) {
            world.at(++now);
            world.apply(new Command.FenceWorker(world.worker("w" + i), WorkerLoss.silentFor(5_000)));
            if (i % 500 == 0) {
                Retention.departed(world.state(), id -> false, now).forEach(world::apply);
            }
        }

        assertThat(world.state().workers().size()).isEqualTo(Retention.MAX_DEPARTED);
        assertThat(world.state().worker(new WorkerId("w29001"))).isPresent();
        assertThat(world.state().worker(early.worker())).isEmpty();
        assertThat(world.worker("early").epoch()).isGreaterThan(early.epoch());
        Command late = new Command.CommitAttempt(
                map, early, new AttemptResult.Mapped(CounterSet.EMPTY, 1, Optional.empty(), ShuffleSize.NONE, 0));
        assertThatThrownBy(() -> world.apply(late)).hasMessageContaining("STALE_EPOCH");
    }

    @Test
    void workerIsForgottenAfterADayUnlessItIsStillAttached() {
        world.worker("active");
        WorkerRef drained = world.worker("drained");
        world.apply(new Command.DrainWorker(drained.worker()));
        world.apply(new Command.RetireWorker(drained.worker()));
        long late = now + Retention.DEPARTED_KEPT_MILLIS + 1;

        assertThat(Retention.departed(world.state(), id -> false, late - 1)).isEmpty();
        assertThat(Retention.departed(world.state(), id -> true, late)).isEmpty();
        assertThat(Retention.departed(world.state(), id -> false, late))
                .containsExactly(new Command.ForgetWorker(drained));
    }
}
