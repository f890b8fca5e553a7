package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Resources;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the tasks and workers that a round visits. The count for an assignment must not grow with either. */
class PlacementCostTest {
    private static final Resources GPU = Resources.NONE.with("gpu", 1);

    private final TestCluster world = new TestCluster();
    private final ShareTracker tracker = new ShareTracker();

    /** The workers without a GPU have more slots, so each task would try them first. */
    @ParameterizedTest
    @CsvSource({"10, 100", "500, 20000"})
    void workerThatCannotServeAStageIsTriedOnce(int pairs, int tasks) {
        List<Placement.FreeCapacity> open = new ArrayList<>();
        for (int i = 0; i < pairs; i++) {
            open.add(new Placement.FreeCapacity(world.worker("cpu" + i, 16, Resources.NONE), 16));
            open.add(new Placement.FreeCapacity(world.worker("gpu" + i, 8, GPU), 8));
        }
        world.planWith(GPU);
        world.planned(open.get(0).worker(), tasks, 1);

        assertThat(round(open)).hasSize(pairs);

        assertThat(tracker.visits()).isLessThanOrEqualTo(open.size() + 2L * pairs + 1);
    }

    @ParameterizedTest
    @CsvSource({"100", "20000"})
    void limitedStageReplacesAnAttemptWhoseCommitIsInFlight(int tasks) {
        WorkerRef worker = world.worker("w1", 16, Resources.NONE);
        List<Placement.FreeCapacity> open = List.of(new Placement.FreeCapacity(worker, 8));
        world.planWith(Resources.NONE.maxTasks(3));
        world.planned(worker, tasks, 1);
        List<Command.AssignAttempt> first = round(open);
        first.forEach(world::apply);

        tracker.update(world.state(), Set.of(), Set.of(first.get(0).task().attempt(0)), 0);
        List<Command.AssignAttempt> next = round(open);

        assertThat(next).hasSize(1);
        assertThat(tracker.visits()).isEqualTo(2 * (3 + 1));
        world.commitMap(first.get(0).task().attempt(0), worker);
        next.forEach(world::apply);
    }

    private List<Command.AssignAttempt> round(List<Placement.FreeCapacity> open) {
        return Placement.assign(world.state(), open, Set.of(), 1_000, 1_000, Exclusion.NONE, tracker);
    }
}
