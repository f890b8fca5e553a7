package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Priority;
import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.Attempt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ResourcePlacementTest {
    private final TestCluster world = new TestCluster();
    private final WorkerRef cpu = world.worker("cpu", 2, Resources.NONE);
    private final WorkerRef gpu = world.worker("gpu", 8, gpus(4));
    private ShareTracker tracker = new ShareTracker();
    private long now = 1_000;

    private static Resources gpus(int count) {
        return Resources.NONE.with("gpu", count);
    }

    private JobId job(int maps, Resources needs) {
        world.planWith(needs);
        return world.planned(cpu, maps, 1);
    }

    private List<Command.AssignAttempt> propose(Set<TaskId> inFlight, Set<AttemptId> ending) {
        List<Placement.FreeCapacity> open = world.state().workers().stream()
                .map(each -> new Placement.FreeCapacity(
                        each.ref(), each.profile().slots() - each.live().size()))
                .toList();
        tracker.update(world.state(), inFlight, ending, now);
        return Placement.assign(world.state(), open, inFlight, 100, now, Exclusion.NONE, tracker);
    }

    private void place() {
        propose(Set.of(), Set.of()).forEach(world::apply);
    }

    private List<Attempt> live(JobId job) {
        return world.state().workers().stream()
                .flatMap(worker -> worker.live().stream())
                .filter(attempt -> attempt.id().task().job().equals(job))
                .sorted(Comparator.comparing(attempt -> attempt.task().index()))
                .toList();
    }

    /** Lets a second pass, in which the oldest attempt of a job finishes. */
    private void finishOne(JobId job) {
        world.at(now += 1_000);
        live(job).stream().findFirst().ifPresent(attempt -> world.commitMap(attempt.id(), attempt.worker()));
        place();
    }

    @Test
    void tasksRunOnlyWhereTheirNeedsAreMetAndLeaveTheOtherSlotsToOtherJobs() {
        JobId model = job(100, gpus(2));
        JobId impossibleNow = job(100, gpus(4));
        JobId plain = job(100, Resources.NONE);
        place();

        assertThat(live(model)).extracting(Attempt::worker).containsExactly(gpu, gpu);
        assertThat(live(impossibleNow)).isEmpty();
        assertThat(live(plain)).hasSize(8);
    }

    @Test
    void assignmentsAndOutcomesInFlightAreCounted() {
        JobId job = job(100, gpus(2));
        List<Command.AssignAttempt> first = propose(Set.of(), Set.of());
        Set<TaskId> inFlight = first.stream().map(Command.AssignAttempt::task).collect(Collectors.toSet());
        assertThat(propose(inFlight, Set.of())).isEmpty();

        first.forEach(world::apply);
        assertThat(propose(Set.of(), Set.of(live(job).get(0).id()))).hasSize(1);
    }

    @Test
    void newLeaderKeepsTheLimitOnTasks() {
        JobId job = job(100, Resources.NONE.maxTasks(3));
        place();
        tracker = new ShareTracker();
        finishOne(job);

        assertThat(live(job)).hasSize(3);
    }

    @Test
    void largeTaskDoesNotStarveBehindSmallOnes() {
        JobId small = job(1_000, gpus(1));
        place();
        JobId large = job(10, gpus(4));
        JobId plain = job(2, Resources.NONE);
        for (int second = 0; second < 12 && live(large).isEmpty(); second++) {
            finishOne(small);
        }

        assertThat(live(large)).hasSize(1);
        assertThat(live(plain)).hasSize(2);
        finishOne(large);
        assertThat(live(small)).as("it is the turn of the small tasks again").hasSize(4);
    }

    @Test
    void urgentJobPreemptsTheAttemptThatHasItsResources() {
        JobId low = job(100, gpus(4));
        place();
        job(100, Resources.NONE);
        JobId urgent = job(1, gpus(1));
        place();
        world.apply(new Command.SetPriority(urgent, Priority.URGENT));
        AttemptId holder = live(low).get(0).id();
        List<Command.AssignAttempt> proposed = new ArrayList<>();
        for (int round = 0; round < 2; round++) {
            tracker.update(world.state(), Set.of(), Set.of(), now += 1_000);
            proposed.addAll(
                    Placement.preempt(world.state(), List.of(cpu, gpu), Set.of(), 100, now, Exclusion.NONE, tracker));
        }

        assertThat(proposed)
                .singleElement()
                .satisfies(assign -> assertThat(assign.preempted()).containsExactly(holder));
        proposed.forEach(world::apply);
    }

    @Test
    void pausesAfterFailuresOfUserCodeGrow() {
        TaskId task = new TaskId(job(1, Resources.NONE), TaskKind.MAP, 0);
        List<Long> pauses = new ArrayList<>();
        for (int failure = 0; failure < 3; failure++) {
            world.fail(world.run(task, cpu), cpu);
            pauses.add(Placement.notBefore(world.state().task(task).orElseThrow()) - now);
        }

        assertThat(pauses).containsExactly(100L, 400L, 1_600L);
    }
}
