package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.TaskUsage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutputWaitTest {
    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");
    private final OutputWait wait = new OutputWait(10_000, 120_000, 5_000);

    private void map(JobId job, int index, WorkerRef worker, long runMillis) {
        AttemptId attempt = world.run(new TaskId(job, TaskKind.MAP, index), worker);
        world.at(world.state().timeMillis() + runMillis);
        world.apply(new Command.CommitAttempt(
                attempt,
                worker,
                new AttemptResult.Mapped(CounterSet.EMPTY, 1, Optional.empty(), ShuffleSize.NONE, 0),
                new AttemptStatistics(runMillis, "", 0, TaskUsage.NONE)));
    }

    private void suspect() {
        world.apply(new Command.SuspectWorker(w1, WorkerLoss.silentFor(5_000)));
        assertThat(after(1_000_000)).as("the time before the suspicion").isEmpty();
    }

    private List<Command.GiveUpOutputs> after(long millis) {
        return wait.expired(world.state(), millis, _ -> true, world.state().timeMillis());
    }

    @Test
    void graceOfANewLeaderIsPartOfTheWait() {
        JobId job = world.planned(w2, 1, 1);
        map(job, 0, w1, 100);
        world.at(60_000);
        world.apply(new Command.SuspectWorker(w1, WorkerLoss.of(WorkerLoss.Kind.MISSED_NEW_LEADER)));
        assertThat(after(0)).isEmpty();
        assertThat(after(4_999)).isEmpty();
        assertThat(after(1)).containsExactly(new Command.GiveUpOutputs(job, w1));
    }

    @Test
    void waitUnderAnEarlierLeaderCountsOnceASurvivorIsHeard() {
        JobId job = world.planned(w2, 1, 1);
        map(job, 0, w1, 100);
        world.apply(new Command.SuspectWorker(w1, WorkerLoss.silentFor(5_000)));
        long elected = world.state().timeMillis() + 8_000;
        assertThat(wait.expired(world.state(), 0, _ -> false, elected)).isEmpty();
        assertThat(wait.expired(world.state(), 0, _ -> true, elected)).isEmpty();
        assertThat(wait.expired(world.state(), 60_000, _ -> false, elected)).isEmpty();
        assertThat(after(1_999)).isEmpty();
        assertThat(after(1)).containsExactly(new Command.GiveUpOutputs(job, w1));
    }

    @Test
    void timeBeforeTheOnlyOtherWorkerJoinedDoesNotCount() {
        JobId job = world.planned(w2, 1, 1);
        map(job, 0, w1, 100);
        world.apply(new Command.SuspectWorker(w1, WorkerLoss.silentFor(5_000)));
        world.apply(new Command.SuspectWorker(w2, WorkerLoss.silentFor(5_000)));
        world.at(60_000);
        world.worker("w3");
        assertThat(after(0)).isEmpty();
        assertThat(after(9_999)).isEmpty();
        assertThat(after(1)).containsExactly(new Command.GiveUpOutputs(job, w1));
    }

    @ParameterizedTest
    @CsvSource({"100, 10000", "200000, 50000", "3600000, 120000"})
    void jobWaitsLongerForMoreWorkWithinBounds(long runMillis, long waitMillis) {
        JobId job = world.planned(w2, 1, 1);
        map(job, 0, w1, runMillis);
        suspect();
        assertThat(after(waitMillis - 1)).isEmpty();
        assertThat(after(1)).containsExactly(new Command.GiveUpOutputs(job, w1));
    }

    @ParameterizedTest
    @CsvSource({"100, 25", "200000, 50000", "3600000, 120000"})
    void waitForAProcessThatHasEndedHasNoLowerBound(long runMillis, long waitMillis) {
        JobId job = world.planned(w2, 1, 1);
        map(job, 0, w1, runMillis);
        suspect();
        assertThat(OutputWait.expiredAfterExit(world.state(), Map.of(w1.worker(), waitMillis - 1)))
                .isEmpty();
        assertThat(OutputWait.expiredAfterExit(world.state(), Map.of(w1.worker(), waitMillis)))
                .containsExactly(new Command.GiveUpOutputs(job, w1));
    }

    @Test
    void finishedReducesCountAsWorkIfAMapMayComeOutDifferent() {
        world.planRandomMaps();
        JobId job = world.planned(w2, 1, 2);
        map(job, 0, w1, 0);
        AttemptId reduce = world.run(new TaskId(job, TaskKind.REDUCE, 0), w2);
        world.at(world.state().timeMillis() + 400_000);
        world.apply(new Command.CommitAttempt(
                reduce,
                w2,
                new AttemptResult.Reduced(CounterSet.EMPTY, new PartMetadata("part-r-00000", 1, 1, 0), 1),
                new AttemptStatistics(400_000, "", 0, TaskUsage.NONE)));
        suspect();
        assertThat(after(49_999)).isEmpty();
        assertThat(after(1)).hasSize(1);
    }

    @Test
    void suspicionExplainsAFailedFetchOnlyWhileTheTaskMustWait() {
        JobId job = world.planned(w2, 1, 1);
        map(job, 0, w1, 100);
        TaskId reduce = new TaskId(job, TaskKind.REDUCE, 0);
        assertThat(OutputWait.explainsFailedFetch(world.state(), reduce)).isFalse();
        suspect();
        assertThat(OutputWait.explainsFailedFetch(world.state(), reduce)).isTrue();
        world.apply(new Command.GiveUpOutputs(job, w1));
        assertThat(OutputWait.explainsFailedFetch(world.state(), reduce)).isTrue();
        map(job, 0, w2, 100);
        assertThat(OutputWait.explainsFailedFetch(world.state(), reduce)).isFalse();
    }

    @Test
    void rollbackCountsAllStepsAsWork() {
        JobId job = world.submit();
        world.planWithNextStep(StepId.first(job), w2, 1);
        map(job, 0, w1, 100);
        world.at(world.state().job(job).orElseThrow().startedMillis() + 200_000);
        suspect();
        assertThat(after(49_999)).isEmpty();
        assertThat(after(1)).hasSize(1);
    }

    @Test
    void outputsAreKeptWhileTheJobHasOtherTasksToStart() {
        JobId job = world.planned(w2, 2, 1);
        map(job, 0, w1, 100);
        suspect();
        assertThat(after(600_000)).isEmpty();
        map(job, 1, w2, 100);
        assertThat(after(0)).hasSize(1);
    }

    @Test
    void outputsAreKeptWhileAllReducesRun() {
        JobId job = world.planned(w2, 1, 1);
        map(job, 0, w1, 100);
        world.run(new TaskId(job, TaskKind.REDUCE, 0), w2);
        suspect();
        assertThat(after(600_000)).isEmpty();
    }

    @Test
    void pausedJobGivesUpNothing() {
        JobId job = world.planned(w2, 1, 1);
        map(job, 0, w1, 100);
        world.apply(new Command.PauseJob(job));
        suspect();
        assertThat(after(600_000)).isEmpty();
    }

    @Test
    void waitStartsAgainAfterAReturn() {
        JobId job = world.planned(w2, 1, 1);
        map(job, 0, w1, 100);
        suspect();
        assertThat(after(9_000)).isEmpty();
        world.at(20_000);
        world.worker("w1");
        suspect();
        assertThat(after(9_000)).isEmpty();
    }

    @Test
    void suspectedWorkerIsFencedOnlyOnceNoJobCanUseItOrAfterADay() {
        JobId job = world.planned(w2, 1, 1);
        map(job, 0, w1, 100);
        suspect();
        long since = world.state().timeMillis();
        Command fence = new Command.FenceWorker(w1, WorkerLoss.silentFor(5_000));
        assertThat(Retention.DEFAULT.expired(world.state(), since + 86_400_000)).doesNotContain(fence);
        assertThat(Retention.DEFAULT.expired(world.state(), since + 86_400_001)).contains(fence);
        world.apply(new Command.CancelJob(job, "", "test", true));
        assertThat(Retention.DEFAULT.expired(world.state(), since + 600_000)).doesNotContain(fence);
        assertThat(Retention.DEFAULT.expired(world.state(), since + 600_001)).contains(fence);
    }
}
