package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.policy.Placement.FreeCapacity;
import dev.jangada.core.report.Failure;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlacementTest {
    private static final long NOW = 1_000;

    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");

    private List<String> assign(List<FreeCapacity> open, Set<TaskId> inFlight, int limit, long now) {
        return NewLeader.assign(world.state(), open, inFlight, limit, now, Exclusion.NONE).stream()
                .map(command -> command.task() + " " + command.worker())
                .toList();
    }

    private List<String> assign(FreeCapacity... open) {
        return assign(List.of(open), Set.of(), 100, NOW);
    }

    @Test
    void tasksGoToTheWorkerWithMostFreeCapacity() {
        world.planned(w1, 4, 1);
        assertThat(assign(new FreeCapacity(w1, 1), new FreeCapacity(w2, 3)))
                .containsExactly("job-1/map/0 w2@1", "job-1/map/1 w2@1", "job-1/map/2 w1@1", "job-1/map/3 w2@1");
    }

    @Test
    void taskThatAWorkerKeepsFailingWaitsForAnotherWorker() {
        TaskId task = new TaskId(world.planned(w1, 1, 1), TaskKind.MAP, 0);
        List<FreeCapacity> onlyW1 = List.of(new FreeCapacity(w1, 1));
        world.fail(world.run(task, w1), w1, Failure.Kind.ENVIRONMENT);
        assertThat(assign(onlyW1, Set.of(), 1, 60_000)).containsExactly("job-1/map/0 w1@1");

        world.fail(world.run(task, w1), w1, Failure.Kind.ENVIRONMENT);
        assertThat(assign(onlyW1, Set.of(), 1, 60_000)).as("while w2 is busy").isEmpty();

        world.fail(world.run(task, w2), w2, Failure.Kind.ENVIRONMENT);
        assertThat(assign(onlyW1, Set.of(), 1, 60_000))
                .as("after all have tried")
                .hasSize(1);
    }

    @Test
    void jobWithFewestLiveAttemptsComesFirst() {
        JobId first = world.planned(w1, 4, 1);
        world.assign(new TaskId(first, TaskKind.MAP, 0), w1);
        world.assign(new TaskId(first, TaskKind.MAP, 1), w1);
        world.planned(w1, 9, 1);
        assertThat(assign(List.of(new FreeCapacity(w1, 5)), Set.of(), 5, NOW))
                .containsExactly(
                        "job-2/map/0 w1@1",
                        "job-2/map/1 w1@1",
                        "job-1/map/2 w1@1",
                        "job-2/map/2 w1@1",
                        "job-1/map/3 w1@1");
    }

    @Test
    void inFlightAssignmentIsNotProposedAgain() {
        JobId job = world.planned(w1, 3, 1);
        TaskId first = new TaskId(job, TaskKind.MAP, 0);
        assertThat(assign(List.of(new FreeCapacity(w1, 5)), Set.of(first), 5, NOW))
                .containsExactly("job-1/map/1 w1@1", "job-1/map/2 w1@1");
    }

    @Test
    void limitBoundsAProposal() {
        world.planned(w1, 9, 1);
        assertThat(assign(List.of(new FreeCapacity(w1, 9)), Set.of(), 2, NOW)).hasSize(2);
    }

    @Test
    void reducesComeBeforeMapsAndPlansOfOtherJobsTakeTurns() {
        world.planned(w1, 0, 2);
        world.submit();
        assertThat(assign(new FreeCapacity(w1, 5)))
                .containsExactly("job-1/reduce/0 w1@1", "job-2/plan/0 w1@1", "job-1/reduce/1 w1@1");
    }

    @Test
    void failedTaskWaitsAndGoesElsewhere() {
        JobId job = world.planned(w1, 1, 1);
        TaskId map = new TaskId(job, TaskKind.MAP, 0);
        world.assign(map, w1);
        world.fail(map.attempt(0), w1);
        List<FreeCapacity> open = List.of(new FreeCapacity(w1, 5), new FreeCapacity(w2, 1));
        assertThat(assign(open, Set.of(), 5, NOW + 99)).isEmpty();
        assertThat(assign(open, Set.of(), 5, NOW + 100)).containsExactly("job-1/map/0 w2@1");
        // No other worker has free capacity, so the task is retried on the same one.
        assertThat(assign(List.of(new FreeCapacity(w1, 5)), Set.of(), 5, NOW + 100))
                .containsExactly("job-1/map/0 w1@1");
        world.assign(map, w2);
        world.fail(map.attempt(1), w2);
        assertThat(assign(open, Set.of(), 5, NOW + 399)).isEmpty();
        assertThat(assign(open, Set.of(), 5, NOW + 400)).containsExactly("job-1/map/0 w1@1");
    }

    @Test
    void taskWithoutSpeculationAvoidsAWorkerThatWasAStraggler() {
        JobId job = world.planned(w1, 2, 1);
        TaskId map = new TaskId(job, TaskKind.MAP, 0);
        world.run(map, w1);
        world.apply(new Command.AssignAttempt(map, w2, AssignmentReason.MAX_FREE_SLOTS, true));
        world.commitMap(map.attempt(1), w2);
        assertThat(assign(new FreeCapacity(w1, 5), new FreeCapacity(w2, 1))).containsExactly("job-1/map/1 w1@1");
        world.apply(new Command.CancelJob(job, ""));
        assertThat(assign(new FreeCapacity(w1, 5), new FreeCapacity(w2, 1))).containsExactly("job-1/abort/0 w2@1");
        assertThat(assign(new FreeCapacity(w1, 5))).containsExactly("job-1/abort/0 w1@1");
    }

    @Test
    void cleanupRunsWhereAStoppedPlanMayStillRun() {
        JobId job = world.submit();
        world.run(new TaskId(job, TaskKind.PLAN, 0), w1);
        world.apply(new Command.CancelJob(job, ""));
        assertThat(assign(new FreeCapacity(w1, 1), new FreeCapacity(w2, 5))).containsExactly("job-1/abort/0 w1@1");
        assertThat(assign(new FreeCapacity(w2, 5))).isEmpty();
        world.apply(new Command.FenceWorker(w1, WorkerLoss.silentFor(5_000)));
        assertThat(assign(new FreeCapacity(w2, 5))).containsExactly("job-1/abort/0 w2@1");
    }

    @Test
    void cleaningUpGoesElsewhereOnceItHasFailedWhereAPlanWasStopped() {
        JobId job = world.submit();
        world.run(new TaskId(job, TaskKind.PLAN, 0), w1);
        world.apply(new Command.CancelJob(job, ""));
        world.fail(world.run(new TaskId(job, TaskKind.ABORT, 0), w1), w1);
        assertThat(assign(List.of(new FreeCapacity(w1, 5), new FreeCapacity(w2, 1)), Set.of(), 5, NOW + 100))
                .containsExactly("job-1/abort/0 w2@1");
    }

    @Test
    void drainingFencedAndUnknownWorkersGetNothing() {
        world.planned(w1, 4, 1);
        world.apply(new Command.DrainWorker(new WorkerId("w1")));
        world.apply(new Command.FenceWorker(w2, WorkerLoss.silentFor(5_000)));
        assertThat(assign(new FreeCapacity(w1, 5), new FreeCapacity(w2, 5))).isEmpty();
    }

    @Test
    void workerWithoutFreeCapacityGetsNothing() {
        world.planned(w1, 4, 1);
        assertThat(assign(new FreeCapacity(w1, 0))).isEmpty();
    }

    @Test
    void tiedJobsAreServedInSubmissionOrder() {
        world.planned(w1, 1, 1);
        world.planned(w1, 1, 1);
        world.planned(w1, 1, 1);
        assertThat(assign(new FreeCapacity(w1, 5)))
                .containsExactly("job-1/map/0 w1@1", "job-2/map/0 w1@1", "job-3/map/0 w1@1");
    }

    @Test
    void inFlightAssignmentsCountTowardsTheJobsShare() {
        JobId first = world.planned(w1, 4, 1);
        world.planned(w1, 4, 1);
        Set<TaskId> inFlight = Set.of(new TaskId(first, TaskKind.MAP, 0), new TaskId(first, TaskKind.MAP, 1));
        assertThat(assign(List.of(new FreeCapacity(w1, 9)), inFlight, 4, NOW))
                .containsExactly("job-2/map/0 w1@1", "job-2/map/1 w1@1", "job-1/map/2 w1@1", "job-2/map/2 w1@1");
    }

    @Test
    void releasedTaskIsNotDelayedByAnEarlierFailure() {
        TaskId map = new TaskId(world.planned(w1, 1, 1), TaskKind.MAP, 0);
        world.at(NOW);
        world.fail(world.run(map, w1), w1);
        world.at(NOW + 50);
        world.apply(new Command.ReleaseAttempt(world.run(map, w2), w2, new ReleaseReason.ByWorker("it drains")));
        assertThat(assign(List.of(new FreeCapacity(w2, 1)), Set.of(), 5, NOW + 50))
                .containsExactly("job-1/map/0 w2@1");
    }

    @Test
    void submittersTakeTurnsHoweverManyJobsTheyHave() {
        world.submitAs("ana");
        world.planned(w1, 4, 1);
        world.planned(w1, 4, 1);
        world.submitAs("bob");
        world.planned(w1, 4, 1);
        assertThat(assign(new FreeCapacity(w1, 4)))
                .containsExactly("job-1/map/0 w1@1", "job-3/map/0 w1@1", "job-2/map/0 w1@1", "job-3/map/1 w1@1");
    }

    @Test
    void liveAndInFlightAttemptsCountForTheirSubmitter() {
        world.submitAs("ana");
        world.assign(new TaskId(world.planned(w1, 1, 1), TaskKind.MAP, 0), w1);
        TaskId proposed = new TaskId(world.planned(w1, 4, 1), TaskKind.MAP, 0);
        world.submitAs("bob");
        world.planned(w1, 4, 1);
        assertThat(assign(List.of(new FreeCapacity(w1, 3)), Set.of(proposed), 9, NOW))
                .containsExactly("job-3/map/0 w1@1", "job-3/map/1 w1@1", "job-2/map/1 w1@1");
    }
}
