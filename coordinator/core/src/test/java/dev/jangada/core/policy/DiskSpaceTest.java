package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DiskSpaceTest {
    private static final long GIB = 1L << 30;

    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");

    private void commit(JobId job, int map, WorkerRef worker, long bytes) {
        AttemptId attempt = world.run(new TaskId(job, TaskKind.MAP, map), worker);
        world.apply(new Command.CommitAttempt(
                attempt,
                worker,
                new AttemptResult.Mapped(CounterSet.EMPTY, bytes, Optional.empty(), ShuffleSize.NONE, 0)));
    }

    private Placement.FreeCapacity capacity(WorkerRef worker) {
        return new Placement.FreeCapacity(
                worker, 2 - world.state().trusted(worker).orElseThrow().live().size());
    }

    /** Returns the workers that get a task. Each has two slots. */
    private List<WorkerRef> place(long freeOnFirst, long freeOnSecond) {
        DiskSpace space = DiskSpace.of(Map.of(w1.worker(), freeOnFirst, w2.worker(), freeOnSecond));
        Exclusion exclusion = Exclusion.of(world.state(), 60_000, Availability.ALL.with(space));
        return NewLeader.assign(world.state(), List.of(capacity(w1), capacity(w2)), Set.of(), 10, 60_000, exclusion)
                .stream()
                .map(Command.AssignAttempt::worker)
                .sorted()
                .toList();
    }

    @Test
    void unmeasuredAndSmallTasksAreNotHeldBack() {
        JobId job = world.planned(w1, 9, 1);
        assertThat(place(1, 1)).hasSize(4);
        commit(job, 0, w1, DiskSpace.MIN_COUNTED_BYTES - 1);
        assertThat(place(1, 1)).hasSize(4);
    }

    @Test
    void workerRunsFewerTasksAsItsDiskFills() {
        JobId job = world.planned(w1, 9, 1);
        commit(job, 0, w1, GIB / 2);
        commit(job, 1, w1, 3 * GIB / 2);
        assertThat(place(3 * GIB, 3 * GIB - 1)).containsExactly(w1, w1, w2);
        assertThat(place(GIB - 1, GIB)).containsExactly(w2);
        assertThat(place(GIB - 1, GIB - 1)).isEmpty();
    }

    @Test
    void attemptsOfOtherJobsReserveSpace() {
        JobId large = world.planned(w1, 2, 1);
        commit(large, 0, w1, 10 * GIB);
        commit(world.planned(w1, 9, 1), 0, w1, GIB);
        world.run(new TaskId(large, TaskKind.MAP, 1), w1);
        assertThat(place(21 * GIB - 1, 0)).isEmpty();
        assertThat(place(21 * GIB, 0)).containsExactly(w1);
    }

    @Test
    void reduceNeedsSpaceOnlyForWhatItFetches() {
        JobId job = world.planned(w1, 2, 4);
        commit(job, 0, w1, 2 * GIB);
        commit(job, 1, w1, 2 * GIB);
        assertThat(place(1, GIB - 1)).containsExactly(w1, w1);
        assertThat(place(1, GIB)).containsExactly(w1, w1, w2);
    }

    @Test
    void waitingJobBlocksNeitherOtherJobsNorItsCleanup() {
        JobId job = world.planned(w1, 9, 1);
        commit(job, 0, w1, Long.MAX_VALUE);
        world.planned(w1, 1, 1);
        assertThat(place(GIB, GIB)).hasSize(1);
        world.apply(new Command.CancelJob(job, "no room"));
        assertThat(place(GIB, GIB)).hasSize(2);
    }

    @Test
    void failedTaskDoesNotWaitForAWorkerWithoutSpace() {
        JobId job = world.planned(w1, 2, 1);
        commit(job, 0, w1, GIB);
        for (int i = 0; i < 2; i++) {
            world.fail(world.run(new TaskId(job, TaskKind.MAP, 1), w1), w1, Failure.Kind.ENVIRONMENT);
        }
        assertThat(place(GIB, 0)).containsExactly(w1);
    }
}
