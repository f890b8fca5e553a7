package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Priority;
import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.report.Failure;
import dev.jangada.core.state.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Runs placement and preemption together on two workers with two slots each. The core must accept all that they
 * propose.
 */
class PreemptionTest {
    private static final long TICK_MILLIS = 200;

    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");
    private final ShareTracker tracker = new ShareTracker();
    private final List<AttemptId> stopped = new ArrayList<>();
    private long now = 1_000;

    private JobId job(String user, int maps) {
        world.submitAs(user);
        return world.planned(w1, maps, 1);
    }

    private JobId job(String user, int maps, Priority priority) {
        JobId job = job(user, maps);
        world.apply(new Command.SetPriority(job, priority));
        return job;
    }

    private static TaskId map(JobId job, int index) {
        return new TaskId(job, TaskKind.MAP, index);
    }

    /** Starts four maps of a new job, one second apart, alternating between the workers. */
    private JobId fill(String user) {
        JobId job = job(user, 100);
        for (int i = 0; i < 4; i++) {
            world.at(now += 1_000);
            world.run(map(job, i), i % 2 == 0 ? w1 : w2);
        }
        return job;
    }

    private List<Command.AssignAttempt> place(Set<AttemptId> ending) {
        List<Placement.FreeCapacity> open = world.state().workers().stream()
                .map(worker -> new Placement.FreeCapacity(
                        worker.ref(),
                        2
                                - (int) worker.live().stream()
                                        .filter(attempt -> !ending.contains(attempt.id()))
                                        .count()))
                .toList();
        tracker.update(world.state(), Set.of(), ending, now);
        return Placement.assign(world.state(), open, Set.of(), 100, now, Exclusion.NONE, tracker);
    }

    private void run(long millis) {
        for (long end = now + millis; now < end; ) {
            world.at(now += TICK_MILLIS);
            place(Set.of()).forEach(world::apply);
            tracker.update(world.state(), Set.of(), Set.of(), now);
            for (Command.AssignAttempt assign :
                    Placement.preempt(world.state(), List.of(w1, w2), Set.of(), 100, now, Exclusion.NONE, tracker)) {
                world.apply(assign);
                stopped.addAll(assign.preempted());
            }
        }
    }

    private List<Attempt> live(JobId job) {
        return world.state().workers().stream()
                .flatMap(worker -> worker.live().stream())
                .filter(attempt -> attempt.id().task().job().equals(job))
                .toList();
    }

    private void finish(Attempt map) {
        world.apply(new Command.ReleaseAttempt(
                map.id(), map.worker(), new ReleaseReason.ByWorker("stands for a finished task")));
    }

    @Test
    void userBelowTheShareStopsTheYoungestAttemptsAfterAShortWait() {
        JobId ana = fill("ana");
        JobId bob = job("bob", 100);
        run(ShareTracker.WAIT_MILLIS);
        assertThat(stopped).isEmpty();
        run(60_000);
        assertThat(stopped).containsExactly(map(ana, 3).attempt(0), map(ana, 2).attempt(0));
        assertThat(live(bob)).hasSize(2);
    }

    @Test
    void manyJobsAndHighPriorityDoNotIncreaseAShare() {
        JobId ana = fill("ana");
        for (int i = 0; i < 10; i++) {
            job("bob", 100, Priority.HIGH);
        }
        run(60_000);
        assertThat(live(ana)).hasSize(2);
        assertThat(stopped).hasSize(2);
    }

    @Test
    void highJobTakesItsOwnUsersSlotsAndEqualJobsTakeNone() {
        fill("ana");
        JobId second = job("ana", 100);
        run(60_000);
        assertThat(stopped).isEmpty();
        world.apply(new Command.SetPriority(second, Priority.HIGH));
        run(2_000);
        assertThat(live(second)).hasSize(4);
    }

    @Test
    void planningTaskOfAnUrgentJobStopsOneAttempt() {
        JobId ana = fill("ana");
        world.submitAs("olga");
        JobId urgent = world.submit();
        world.apply(new Command.SetPriority(urgent, Priority.URGENT));
        run(60_000);
        assertThat(stopped).containsExactly(map(ana, 3).attempt(0));
        assertThat(live(urgent)).hasSize(1);
    }

    @Test
    void speculativeDuplicateGoesBeforeAYoungerAttempt() {
        JobId ana = job("ana", 3);
        world.run(map(ana, 0), w1);
        world.apply(new Command.AssignAttempt(map(ana, 0), w2, AssignmentReason.MAX_FREE_SLOTS, true));
        world.apply(new Command.StartAttempt(map(ana, 0).attempt(1), w2));
        world.at(now += 1_000);
        world.run(map(ana, 1), w1);
        world.run(map(ana, 2), w2);
        job("bob", 1);
        run(5_000);
        assertThat(stopped).containsExactly(map(ana, 0).attempt(1));
    }

    @Test
    void slotComesFromTheUserWithTheMostSlots() {
        JobId ana = job("ana", 100);
        JobId bob = job("bob", 100);
        world.run(map(ana, 0), w1);
        world.run(map(ana, 1), w1);
        world.run(map(ana, 2), w2);
        world.at(now += 1_000);
        world.run(map(bob, 0), w2);
        job("olga", 1, Priority.URGENT);
        run(1_400);
        assertThat(stopped).containsExactly(map(ana, 2).attempt(0));
    }

    @Test
    void moreUsersThanSlotsTakeTurnsWithoutPreemption() {
        List<JobId> jobs = List.of("a", "b", "c", "d", "e", "f").stream()
                .map(user -> job(user, 100))
                .toList();
        run(60_000);
        assertThat(live(jobs.get(4))).isEmpty();
        finish(live(jobs.get(0)).get(0));
        finish(live(jobs.get(1)).get(0));
        run(60_000);
        assertThat(live(jobs.get(4))).hasSize(1);
        assertThat(live(jobs.get(5))).hasSize(1);
        assertThat(stopped).isEmpty();
    }

    @Test
    void slotOfAnOutcomeInFlightStaysWithItsUser() {
        JobId ana = job("ana", 100);
        JobId bob = job("bob", 100);
        run(TICK_MILLIS);
        for (JobId job : List.of(bob, bob, ana, ana)) {
            assertThat(place(Set.of(live(job).get(0).id())))
                    .extracting(assign -> assign.task().job())
                    .containsExactly(job);
        }
    }

    @Test
    void jobThatHasPreemptedKeepsItsSlotsBetweenStagesButNotForLong() {
        JobId ana = fill("ana");
        JobId urgent = job("olga", 4, Priority.URGENT);
        run(2_000);
        live(urgent).subList(0, 3).forEach(map -> world.commitMap(map.id(), map.worker()));
        run(ShareTracker.RESERVATION_MILLIS / 2);
        assertThat(live(ana)).isEmpty();
        run(ShareTracker.RESERVATION_MILLIS);
        assertThat(live(ana)).hasSize(3);
    }

    @Test
    void nothingIsStoppedOnAWorkerThatCannotRunTheTask() {
        JobId urgent = job("olga", 1, Priority.URGENT);
        for (int i = 0; i < 2; i++) {
            world.fail(world.run(map(urgent, 0), w2), w2, Failure.Kind.ENVIRONMENT);
        }
        JobId ana = fill("ana");
        run(5_000);
        assertThat(stopped).containsExactly(map(ana, 2).attempt(0));
    }

    @Test
    void lowJobYieldsEverySlotButCanBeCancelled() {
        JobId low = fill("ana");
        world.apply(new Command.SetPriority(low, Priority.LOW));
        JobId bob = job("bob", 100);
        run(2_000);
        assertThat(live(bob)).hasSize(4);
        world.apply(new Command.CancelJob(low, "enough"));
        run(2_000);
        assertThat(live(low)).extracting(attempt -> attempt.task().kind()).containsExactly(TaskKind.ABORT);
    }

    @Test
    void queueOfTheWorkerIsEmptiedToo() {
        JobId ana = fill("ana");
        world.assign(map(ana, 4), w1);
        world.assign(map(ana, 5), w1);
        job("olga", 1, Priority.URGENT);
        run(5_000);
        assertThat(stopped)
                .containsExactly(
                        map(ana, 5).attempt(0),
                        map(ana, 4).attempt(0),
                        map(ana, 2).attempt(0));
    }
}
