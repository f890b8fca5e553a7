package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Attempt;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In each test, w1 has the result of the first step, and w2 has finished one task of the second. */
class UploadsTest {
    private static final long START = 1_000;
    private static final long LATE = START + Uploads.MAX_RISK_MILLIS;
    private static final long INTERVAL = 30_000;

    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");
    private final JobId job = world.state().nextJobId();
    private final AttemptId part = new TaskId(job, TaskKind.MAP, 0).attempt(0);
    private long resultBytes = 100_000_000;

    private void commit(AttemptId result) {
        world.apply(new Command.CommitAttempt(
                result,
                w1,
                new AttemptResult.Mapped(CounterSet.EMPTY, resultBytes, Optional.empty(), ShuffleSize.NONE, 0)));
    }

    private void runUntilSecondStep(long checkpointMillis, long secondBeginsAt) {
        world.submit(JobSpec.Options.DEFAULT.withCheckpointMillis(checkpointMillis));
        world.planWithNextStep(StepId.first(job), w1, 1);
        world.run(part.task(), w1);
        world.at(secondBeginsAt);
        commit(part);
        StepId second = new StepId(job, 2);
        world.planWithNextStep(second, w2, 2);
        world.commitMap(world.run(new TaskId(second, TaskKind.MAP, 0), w2), w2);
    }

    private List<AttemptId> due(long nowMillis) {
        return world.state().workers().stream()
                .flatMap(worker -> Uploads.due(world.state(), worker, 10, nowMillis).stream())
                .map(Attempt::id)
                .toList();
    }

    private List<JobHistoryEvent.StepsUndone> rollbacksAfterACrash() {
        world.apply(new Command.FenceWorker(w1, WorkerLoss.silentFor(5_000)));
        return world.state().job(job).orElseThrow().history().stream()
                .map(HistoryEntry::event)
                .filter(JobHistoryEvent.StepsUndone.class::isInstance)
                .map(JobHistoryEvent.StepsUndone.class::cast)
                .toList();
    }

    @Test
    void inputOfAStepIsStoredOnceTheStepIsLongEvenIfTheLogIsSilent() {
        runUntilSecondStep(INTERVAL, START);
        assertThat(due(LATE - 1)).isEmpty();
        assertThat(due(LATE)).containsExactly(part);

        world.apply(new Command.ReportUpload(part, w1, UploadResult.STORED, ""));
        assertThat(rollbacksAfterACrash()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10, 1000", "9800000, 2000", "24800000, 5000"})
    void smallerInputIsStoredSooner(long bytes, long riskMillis) {
        resultBytes = bytes;
        runUntilSecondStep(INTERVAL, START);
        assertThat(due(START + riskMillis - 1)).isEmpty();
        assertThat(due(START + riskMillis)).containsExactly(part);
    }

    @Test
    void crashInALoopWithASmallStateUndoesNoFinishedIteration() {
        resultBytes = 1_000;
        world.submit(JobSpec.Options.DEFAULT);
        for (int second = 1; second <= 3; second++) {
            AttemptId result = runShortSteps(1);
            assertThat(due(START + 1_000L * second)).containsExactly(result);
            world.apply(new Command.ReportUpload(result, w1, UploadResult.STORED, ""));
        }
        assertThat(rollbacksAfterACrash()).isEmpty();
    }

    @Test
    void resultOfALongStepIsStoredAtOnce() {
        runUntilSecondStep(INTERVAL, LATE);
        assertThat(due(LATE)).containsExactly(part);
    }

    /** Finishes steps of one second and one task on w1, and returns the result of the last one. */
    private AttemptId runShortSteps(int steps) {
        AttemptId result = part;
        for (int i = 0; i < steps; i++) {
            StepId step = world.state().job(job).orElseThrow().currentStep().id();
            world.planWithNextStep(step, w1, 1);
            result = world.run(new TaskId(step, TaskKind.MAP, 0), w1);
            world.at(START + 1_000L * step.number());
            commit(result);
        }
        return result;
    }

    @Test
    void crashInASeriesOfShortStepsUndoesOnlyTheLastSeconds() {
        world.submit(JobSpec.Options.DEFAULT);
        runShortSteps(4);
        assertThat(due(LATE - 1)).isEmpty();
        AttemptId fifth = runShortSteps(1);
        assertThat(due(LATE)).containsExactly(fifth);
        world.apply(new Command.ReportUpload(fifth, w1, UploadResult.STORED, ""));

        runShortSteps(2);

        assertThat(due(LATE + 2_000)).isEmpty();
        assertThat(rollbacksAfterACrash())
                .extracting(undone -> undone.discarded().tasks())
                .containsExactly(2L);
        assertThat(world.state().job(job).orElseThrow().position()).isEqualTo(6);
    }

    @Test
    void shortStepsStopUploadingToAStorageThatCannotKeepUp() {
        world.submit(JobSpec.Options.DEFAULT);
        AttemptId ninth = runShortSteps(9);
        assertThat(due(START + 9_000)).containsExactly(ninth);

        runShortSteps(1);

        assertThat(due(START + 10_000)).isEmpty();
    }

    @Test
    void jobWithoutCheckpointsStoresNothingAndReportsWhatItDiscards() {
        runUntilSecondStep(0, LATE);
        assertThat(due(10 * LATE)).isEmpty();
        assertThat(rollbacksAfterACrash())
                .extracting(undone -> undone.discarded().tasks())
                .containsExactly(2L);
    }

    @Test
    void uploadThatNobodyAwaitsIsNotRetriedForever() {
        runUntilSecondStep(INTERVAL, LATE);
        for (int failures = 0; failures < Limits.UPLOAD_FAILURES; failures++) {
            assertThat(due(LATE)).containsExactly(part);
            world.apply(new Command.ReportUpload(part, w1, UploadResult.FAILED, "the storage is full"));
        }
        assertThat(due(LATE)).isEmpty();
    }
}
