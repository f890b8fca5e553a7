package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.Unsuitability;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.policy.link.LinkSpeeds;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.state.Job;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SlowLinkTest {
    private static final int SLOW = 2_000;

    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");
    private final LinkSpeeds speeds = new LinkSpeeds();

    private Optional<WorkerId> next(long millis) {
        return speeds.next(List.copyOf(world.state().workers()), millis);
    }

    private Exclusion withSlowW2(StorageOutage... outages) {
        return Exclusion.of(
                world.state(),
                1_000,
                Availability.ALL.with(List.of(outages)).with(List.of(), Map.of(w2.worker(), SLOW)));
    }

    private List<Command> recover(double progress) {
        return SlowLinkRecovery.commands(
                world.state(), withSlowW2(), attempt -> Optional.of(new AttemptActivity(progress, 0, 5_000, 0)));
    }

    /** Returns a job with one map output on each worker, and one reduce attempt on w1. */
    private JobId reducing(long outputBytes, long runMillis) {
        JobId job = world.planned(w1, 2, 2);
        List<WorkerRef> holders = List.of(w1, w2);
        for (int i = 0; i < 2; i++) {
            AttemptId map = world.run(new TaskId(job, TaskKind.MAP, i), holders.get(i));
            world.at(world.state().timeMillis() + runMillis);
            world.apply(new Command.CommitAttempt(
                    map,
                    holders.get(i),
                    new AttemptResult.Mapped(CounterSet.EMPTY, outputBytes, Optional.empty(), ShuffleSize.NONE, 0),
                    new AttemptStatistics(runMillis, "", 0)));
        }
        world.run(new TaskId(job, TaskKind.REDUCE, 0), w1);
        return job;
    }

    private TaskState state(JobId job, TaskKind kind, int index) {
        return world.state().task(new TaskId(job, kind, index)).orElseThrow().state();
    }

    @Test
    void linkIsSlowAfterTwoMeasurementsAndOnlyBesideFasterOnes() {
        assertThat(next(0)).contains(w1.worker());
        assertThat(next(1_000)).contains(w2.worker());
        assertThat(next(2_000)).isEmpty();
        speeds.measured(w1.worker(), 1_000_000);
        speeds.measured(w2.worker(), SLOW);
        assertThat(speeds.slow()).isEmpty();

        assertThat(next(3_000)).as("confirmed at once").contains(w2.worker());
        speeds.measured(w2.worker(), SLOW);
        assertThat(speeds.slow()).isEqualTo(Map.of(w2.worker(), SLOW));

        speeds.measured(w1.worker(), SLOW);
        assertThat(speeds.slow()).isEmpty();
    }

    @Test
    void slowWorkerIsUsedIfNoOtherCanRunTheJob() {
        JobId job = world.submit();

        assertThat(withSlowW2().from(job, w2.worker()))
                .contains(new ExclusionReason.Unsuitable(new Unsuitability(job, Unsuitability.Kind.SLOW_LINK, "")));
        assertThat(withSlowW2(new StorageOutage(w1.worker(), "/out", "gone")).from(job, w2.worker()))
                .isEmpty();
    }

    @Test
    void outputsAreComputedAgainIfThatIsMuchFaster() {
        JobId job = reducing(100_000_000, 2_000);

        recover(0.25).forEach(world::apply);

        assertThat(state(job, TaskKind.MAP, 0)).isEqualTo(TaskState.COMMITTED);
        assertThat(state(job, TaskKind.MAP, 1)).isEqualTo(TaskState.READY);
        assertThat(state(job, TaskKind.REDUCE, 0)).isEqualTo(TaskState.BLOCKED);
        assertThat(recover(0.25)).isEmpty();
    }

    @Test
    void readerThatWaitsIsNotCalledSlow() {
        JobId job = reducing(100_000_000, 2_000);
        AttemptId other = world.run(new TaskId(job, TaskKind.REDUCE, 1), w2);
        List<Placement.FreeCapacity> spare = List.of(new Placement.FreeCapacity(w2, 1));
        AttemptActivity.Source activity =
                attempt -> Optional.of(new AttemptActivity(attempt.equals(other) ? 0.9 : 0.1, 0, 5_000, 0));

        assertThat(Speculation.speculativeAttempts(world.state(), spare, 0, activity, Set.of(), Exclusion.NONE))
                .singleElement()
                .satisfies(second -> assertThat(second.reason())
                        .isInstanceOfSatisfying(
                                AssignmentReason.Speculating.class,
                                why -> assertThat(why.symptom()).isEqualTo(AssignmentReason.Symptom.SLOW_FETCH)));
    }

    @Test
    void smallOrExpensiveOutputsAreKept() {
        reducing(1_000_000, 10);
        reducing(100_000_000, 600_000);

        assertThat(recover(0.25)).isEmpty();
    }

    @Test
    void reduceOnTheSlowWorkerIsTakenBackOnlyWhileItFetches() {
        JobId job = reducing(1_000, 10);
        AttemptId behind = world.run(new TaskId(job, TaskKind.REDUCE, 1), w2);

        assertThat(recover(0.75)).isEmpty();
        assertThat(recover(0.25)).singleElement().extracting("attempt").isEqualTo(behind);
    }

    @Test
    void jobRollsBackRatherThanReadALargeResultAcrossTheLink() {
        JobId job = world.submit();
        world.planWithNextStep(StepId.first(job), w1, 1);
        world.apply(new Command.CommitAttempt(
                world.run(new TaskId(job, TaskKind.MAP, 0), w2),
                w2,
                new AttemptResult.Mapped(CounterSet.EMPTY, 100_000_000, Optional.empty(), ShuffleSize.NONE, 0)));
        Job running = world.state().job(job).orElseThrow();
        StepId second = running.currentStep().id();
        world.planWithNextStep(second, w1, 1);
        world.run(new TaskId(second, TaskKind.MAP, 0), w1);

        recover(0).forEach(world::apply);

        assertThat(running.taken().undone()).isOne();
    }
}
