package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the placement of a task that is suspected of killing workers. */
class IsolationTest {
    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1", 4, Resources.NONE);
    private final WorkerRef w2 = world.worker("w2", 4, Resources.NONE);
    private final JobId job = world.planned(w1, 20, 1);
    private final ShareTracker tracker = new ShareTracker();

    private TaskId map(int index) {
        return new TaskId(job, TaskKind.MAP, index);
    }

    private void makeSuspect(TaskId task) {
        for (int i = 0; i < Limits.DEATHS_BEFORE_ISOLATION; i++) {
            WorkerRef victim = world.worker("victim" + i);
            world.run(task, victim);
            world.apply(new Command.SuspectWorker(victim, WorkerLoss.silentFor(5_000)));
        }
    }

    private List<Command.AssignAttempt> round() {
        List<Placement.FreeCapacity> open = Stream.of(w1, w2)
                .map(ref -> new Placement.FreeCapacity(
                        ref, 4 - world.state().trusted(ref).orElseThrow().live().size()))
                .toList();
        tracker.update(world.state(), Set.of(), Set.of(), 0);
        List<Command.AssignAttempt> assigned =
                Placement.assign(world.state(), open, Set.of(), 100, 1_000, Exclusion.NONE, tracker);
        assigned.forEach(world::apply);
        return assigned;
    }

    @Test
    void suspectWaitsUntilTheLeastBusyWorkerIsEmptyAndKeepsIt() {
        makeSuspect(map(0));
        AttemptId last = world.run(map(1), w1);
        world.run(map(2), w2);
        world.run(map(3), w2);

        assertThat(round()).extracting(Command.AssignAttempt::worker).containsExactly(w2, w2);
        world.commitMap(last, w1);
        assertThat(round()).extracting(Command.AssignAttempt::task).containsExactly(map(0));
        assertThat(round()).isEmpty();
        assertThatThrownBy(() -> world.assign(map(9), w1)).hasMessageContaining("must wait");
    }

    @Test
    void suspectLeavesTheHostOnWhichItWasLost() {
        for (int i = 0; i < Limits.DEATHS_BEFORE_ISOLATION; i++) {
            world.run(map(0), w1);
            world.apply(new Command.SuspectWorker(w1, WorkerLoss.silentFor(5_000)));
            world.restart(w1);
        }
        AttemptId last = world.run(map(1), w2);

        assertThat(round()).extracting(Command.AssignAttempt::task).doesNotContain(map(0));
        world.commitMap(last, w2);
        assertThat(round())
                .extracting(Command.AssignAttempt::task, Command.AssignAttempt::worker)
                .containsExactly(tuple(map(0), w2));
    }

    @Test
    void commitClearsASuspectAndFreesItsWorker() {
        makeSuspect(map(0));
        round();

        world.commitMap(map(0).attempt(Limits.DEATHS_BEFORE_ISOLATION), w1);

        assertThat(world.state().job(job).orElseThrow().suspects()).isEmpty();
        assertThat(round()).extracting(Command.AssignAttempt::worker).containsExactly(w1, w1, w1, w1);
    }

    @Test
    void stoppedSchedulerAssignsOnlyCleanups() {
        JobId cancelled = world.planned(w1, 1, 1);
        world.apply(new Command.CancelJob(cancelled, ""));
        List<Placement.FreeCapacity> open = List.of(new Placement.FreeCapacity(w1, 4));

        assertThat(Placement.assignCleanups(world.state(), open, Set.of(), 100, 1_000, Exclusion.NONE, tracker))
                .extracting(Command.AssignAttempt::task)
                .containsExactly(new TaskId(cancelled, TaskKind.ABORT, 0));
    }
}
