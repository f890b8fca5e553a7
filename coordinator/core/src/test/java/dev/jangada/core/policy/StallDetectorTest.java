package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final StallDetector watch = new StallDetector();

    private List<StallDetector.Stall> at(int seconds) {
        return watch.findStalls(world.state(), seconds * 1_000L);
    }

    private void fail(StepId job, int map) {
        world.fail(world.run(new TaskId(job, TaskKind.MAP, map), w1), w1, Failure.Kind.FETCH);
    }

    @Test
    void failuresWithoutProgressAreAStallUntilATaskCommits() {
        JobId job = world.planned(w1, 2, 1);
        at(0);
        for (int seconds = 10; seconds <= 20; seconds += 10) {
            fail(StepId.first(job), 0);
            assertThat(at(seconds)).isEmpty();
        }
        fail(StepId.first(job), 0);
        assertThat(at(30)).containsExactly(new StallDetector.Stall(job, 3, 20_000));
        world.commitMap(world.run(new TaskId(job, TaskKind.MAP, 1), w1), w1);
        assertThat(at(31)).isEmpty();
    }

    @Test
    void longTaskAfterOneBurstOfFailuresIsNoStall() {
        JobId job = world.planned(w1, 5, 1);
        at(0);
        for (int map = 0; map < 5; map++) {
            fail(StepId.first(job), map);
        }
        assertThat(at(1)).isEmpty();
        assertThat(at(50)).isEmpty();
        assertThat(at(100)).isEmpty();
        fail(StepId.first(job), 0);
        assertThat(at(101)).isEmpty();
    }

    @Test
    void repeatingLostWorkIsNoProgress() {
        JobId job = world.planned(w1, 1, 1);
        for (int cycle = 0; cycle < 3; cycle++) {
            AttemptId map = world.run(new TaskId(job, TaskKind.MAP, 0), w1);
            world.commitMap(map, w1);
            assertThat(at(10 * cycle)).isEmpty();
            AttemptId reduce = world.run(new TaskId(job, TaskKind.REDUCE, 0), w1);
            world.apply(new Command.ReportOutputLost(reduce, w1, map, FetchErrorKind.MISSING, "gone"));
            world.fail(reduce, w1, Failure.Kind.FETCH);
            at(10 * cycle + 5);
        }
        assertThat(at(26)).hasSize(1);
        assertThat(at(100)).as("after the failures have stopped").isEmpty();
    }

    @Test
    void laterStepStallsItsJob() {
        JobId job = world.submit();
        world.planWithNextStep(StepId.first(job), w1, 1);
        world.commitMap(world.run(new TaskId(job, TaskKind.MAP, 0), w1), w1);
        StepId second = new StepId(job, 2);
        world.planWithNextStep(second, w1, 1);
        at(0);
        for (int seconds = 10; seconds <= 30; seconds += 10) {
            fail(second, 0);
            at(seconds);
        }
        assertThat(at(31)).extracting(StallDetector.Stall::job).containsExactly(job);
    }
}
