package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.policy.Placement.FreeCapacity;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SpeculationTest {
    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");
    private final WorkerRef w3 = world.worker("w3");
    private final Map<AttemptId, AttemptActivity> signs = new HashMap<>();

    private List<Command.AssignAttempt> speculative(int waiting, Set<TaskId> inFlight, FreeCapacity... spare) {
        return Speculation.speculativeAttempts(
                world.state(),
                List.of(spare),
                waiting,
                attempt -> Optional.ofNullable(signs.get(attempt)),
                inFlight,
                Exclusion.NONE);
    }

    private List<String> speculative(FreeCapacity... spare) {
        return speculative(0, Set.of(), spare).stream()
                .map(command -> command.task() + " " + command.worker())
                .toList();
    }

    private static FreeCapacity places(WorkerRef worker, int free) {
        return new FreeCapacity(worker, free);
    }

    private static TaskId map(JobId job, int index) {
        return new TaskId(job, TaskKind.MAP, index);
    }

    /** Adds a running attempt with the given run time and progress. */
    private AttemptId running(TaskId task, WorkerRef worker, double fraction, long watchedMillis) {
        AttemptId attempt = world.run(task, worker);
        signs.put(attempt, new AttemptActivity(fraction, 0, watchedMillis, 500));
        return attempt;
    }

    /** Adds a committed map with the given duration. */
    private void done(TaskId task, WorkerRef worker, long tookMillis) {
        world.at(world.state().timeMillis());
        AttemptId attempt = world.run(task, worker);
        world.at(world.state().timeMillis() + tookMillis);
        world.commitMap(attempt, worker);
    }

    @Test
    void holderOfTheRightToCommitIsNotSpeculated() {
        JobId job = world.planned(w1, 20, 1);
        for (int i = 0; i < 5; i++) {
            done(map(job, i), w2, 4_000);
        }
        AttemptId slow = running(map(job, 5), w1, 0.1, 6_000);
        assertThat(speculative(places(w3, 1))).hasSize(1);
        world.apply(new Command.RequestCommit(slow, w1));
        assertThat(speculative(places(w3, 1))).isEmpty();
    }

    @Test
    void stragglerIsSpeculatedOnAnotherWorker() {
        JobId job = world.planned(w1, 20, 1);
        for (int i = 0; i < 5; i++) {
            done(map(job, i), w2, 4_000);
        }
        running(map(job, 5), w1, 0.1, 6_000);
        running(map(job, 6), w2, 0.9, 3_600);
        List<Command.AssignAttempt> chosen = speculative(0, Set.of(), places(w1, 1), places(w3, 1));
        assertThat(chosen).singleElement().satisfies(speculative -> {
            assertThat(speculative.isSpeculative()).isTrue();
            assertThat(speculative.worker()).isEqualTo(w3);
            assertThat(speculative.reason())
                    .isEqualTo(new AssignmentReason.Speculating(
                            AssignmentReason.Symptom.SLOW,
                            new TaskId(new JobId("job-1"), TaskKind.MAP, 5).attempt(0),
                            w1,
                            6_000,
                            10,
                            Optional.of(54_000L),
                            4_000));
        });
        chosen.forEach(world::apply);
        assertThat(speculative(places(w1, 1), places(w3, 1)))
                .as("one speculative attempt is enough")
                .isEmpty();
    }

    @Test
    void attemptThatIsAlmostDoneIsLeftAlone() {
        JobId job = world.planned(w1, 20, 1);
        for (int i = 0; i < 5; i++) {
            done(map(job, i), w2, 4_000);
        }
        running(map(job, 5), w1, 0.9, 20_000); // Slow, but done in 2.2 s, while a new attempt would take 4 s.
        running(map(job, 6), w2, 0.3, 2_900); // Observed too briefly for a reliable rate.
        running(map(job, 7), w2, 0.6, 4_000); // Not much slower than the others.
        assertThat(speculative(places(w3, 2))).isEmpty();
    }

    @Test
    void readyTasksHavePriorityOverSpeculation() {
        JobId job = world.planned(w1, 20, 1);
        done(map(job, 0), w2, 4_000);
        running(map(job, 1), w1, 0.1, 9_000);
        assertThat(speculative(1, Set.of(), places(w3, 1))).isEmpty();
        assertThat(speculative(1, Set.of(), places(w3, 2))).hasSize(1);
        assertThat(speculative(0, Set.of(map(job, 1)), places(w3, 2)))
                .as("one is on its way")
                .isEmpty();
        assertThat(speculative(places(w1, 2))).as("never on the same worker").isEmpty();
    }

    @Test
    void longestTimeLeftComesFirstUpToTheCap() {
        JobId job = world.planned(w1, 40, 1);
        for (int i = 0; i < 5; i++) {
            done(map(job, i), w2, 4_000);
        }
        running(map(job, 10), w1, 0.2, 8_000);
        running(map(job, 11), w1, 0.1, 8_000);
        running(map(job, 12), w1, 0.15, 8_000);
        running(map(job, 13), w2, 0.9, 4_000);
        assertThat(speculative(places(w3, 9))).containsExactly("job-1/map/11 w3@1", "job-1/map/12 w3@1");
    }

    @Test
    void slowerOfTwoTasksIsSpeculated() {
        JobId job = world.planned(w1, 2, 1);
        running(map(job, 0), w1, 0.02, 4_000);
        running(map(job, 1), w2, 0.8, 4_000);
        assertThat(speculative(places(w2, 1), places(w3, 1))).containsExactly("job-1/map/0 w2@1");
    }

    @Test
    void singleTaskIsSpeculatedWhenItIsIdle() {
        JobId job = world.planned(w1, 1, 1);
        AttemptId only = running(map(job, 0), w1, 0.01, 60_000);
        assertThat(speculative(places(w2, 1)))
                .as("slow perhaps, but compared to what?")
                .isEmpty();
        signs.put(only, new AttemptActivity(0.01, 0, 60_000, 9_999));
        assertThat(speculative(places(w2, 1))).isEmpty();
        signs.put(only, new AttemptActivity(0.01, 0, 60_000, 10_000));
        assertThat(speculative(0, Set.of(), places(w2, 1)))
                .extracting(Command.AssignAttempt::reason)
                .singleElement()
                .hasFieldOrPropertyWithValue("symptom", AssignmentReason.Symptom.SILENT)
                .hasFieldOrPropertyWithValue("worker", w1)
                .hasFieldOrPropertyWithValue("observedMillis", 10_000L);
    }

    @Test
    void tasksWithoutProgressReportsAreComparedByDuration() {
        JobId job = world.planned(w1, 20, 1);
        AttemptId first = running(map(job, 0), w1, 0, 30_000);
        AttemptId second = running(map(job, 1), w2, 0, 30_000);
        signs.put(first, new AttemptActivity(0, 0, 30_000, 30_000));
        signs.put(second, new AttemptActivity(0, 0, 30_000, 30_000));
        assertThat(speculative(places(w3, 2)))
                .as("silent everywhere: so is this code")
                .isEmpty();
        world.at(61_000);
        world.commitMap(second, w2);
        signs.put(first, new AttemptActivity(0, 0, 59_000, 59_000));
        assertThat(speculative(places(w3, 2))).as("others take 60 s").isEmpty();
        signs.put(first, new AttemptActivity(0, 0, 61_000, 61_000));
        assertThat(speculative(places(w3, 2))).containsExactly("job-1/map/0 w3@1");
        signs.put(first, new AttemptActivity(0, 0, 121_000, 500));
        assertThat(speculative(places(w3, 2)))
                .as("it lives, and takes twice as long")
                .containsExactly("job-1/map/0 w3@1");
    }

    @Test
    void idleAttemptsOnASingleWorkerAreStragglers() {
        JobId job = world.planned(w1, 2, 1);
        AttemptId first = running(map(job, 0), w1, 0, 30_000);
        AttemptId second = running(map(job, 1), w1, 0, 30_000);
        signs.put(first, new AttemptActivity(0, 0, 30_000, 12_000));
        signs.put(second, new AttemptActivity(0, 0, 30_000, 12_000));
        assertThat(speculative(places(w2, 1), places(w3, 2))).containsExactly("job-1/map/0 w3@1", "job-1/map/1 w2@1");
    }

    @Test
    void lastTasksOfAStageAreSpeculated() {
        JobId job = world.planned(w1, 4, 1);
        for (int i = 0; i < 3; i++) {
            done(map(job, i), w2, 6_000);
        }
        AttemptId last = running(map(job, 3), w1, 0.6, 6_500);
        assertThat(speculative(0, Set.of(), places(w2, 1)))
                .extracting(Command.AssignAttempt::reason)
                .containsExactly(new AssignmentReason.Speculating(
                        AssignmentReason.Symptom.STAGE_NEAR_END,
                        new TaskId(new JobId("job-1"), TaskKind.MAP, 3).attempt(0),
                        w1,
                        6_500,
                        60,
                        Optional.of(4_333L),
                        6_000));
        signs.put(last, new AttemptActivity(0.6, 0, 5_900, 0));
        assertThat(speculative(places(w2, 1))).as("it is as fast as the others").isEmpty();
    }

    @Test
    void attemptThatANewLeaderFindsIsMeasuredFromThere() {
        JobId job = world.planned(w1, 20, 1);
        done(map(job, 0), w2, 4_000);
        AttemptId attempt = running(map(job, 1), w1, 0.5, 4_000);
        signs.put(attempt, new AttemptActivity(0.5, 0.45, 4_000, 0));
        assertThat(speculative(places(w3, 1))).hasSize(1);
        signs.put(attempt, new AttemptActivity(0.5, 0, 4_000, 0));
        assertThat(speculative(places(w3, 1))).isEmpty();
    }

    @Test
    void speculationAvoidsSlowWorkersAndWorkersWhereTheTaskFailed() {
        JobId job = world.planned(w1, 20, 1);
        for (int i = 0; i < 5; i++) {
            done(map(job, i), w2, 4_000);
        }
        TaskId slow = map(job, 6);
        world.assign(slow, w3);
        world.fail(slow.attempt(0), w3);
        running(slow, w1, 0.1, 9_000);
        running(map(job, 7), w2, 0.1, 9_000);
        assertThat(speculative(places(w1, 2), places(w2, 2), places(w3, 2))).containsExactly("job-1/map/7 w3@1");
    }

    @Test
    void speculativeAttemptsPerTaskAreLimited() {
        JobId job = world.planned(w1, 1, 1);
        AttemptId only = running(map(job, 0), w1, 0, 30_000);
        signs.put(only, new AttemptActivity(0, 0, 30_000, 30_000));
        List<List<String>> rounds = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            rounds.add(speculative(places(w2, 1)));
            speculative(0, Set.of(), places(w2, 1)).forEach(speculative -> {
                world.apply(speculative);
                world.apply(new Command.ReleaseAttempt(
                        speculative.task().attempt(worldStarted(speculative.task()) - 1),
                        w2,
                        new ReleaseReason.ByWorker("")));
            });
        }
        assertThat(rounds.stream().filter(round -> !round.isEmpty())).hasSize(3);
    }

    private int worldStarted(TaskId task) {
        return world.state().task(task).orElseThrow().started();
    }

    @Test
    void jobCanDisableSpeculation() {
        JobId job = world.planned(w1, 1, 1, new JobSpec.Options(4, 100, false, 0, 0, 0, 0, HoldPolicy.DEFAULT));
        AttemptId only = running(map(job, 0), w1, 0, 30_000);
        signs.put(only, new AttemptActivity(0, 0, 30_000, 30_000));
        assertThat(speculative(places(w2, 1))).isEmpty();
    }

    @Test
    void reduceIsSpeculatedOnlyWhenAllMapOutputsExist() {
        JobId job = world.planned(w1, 1, 2);
        done(map(job, 0), w2, 4_000);
        TaskId reduce = new TaskId(job, TaskKind.REDUCE, 0);
        signs.put(world.run(reduce, w1), new AttemptActivity(0, 0, 30_000, 30_000));
        assertThat(speculative(places(w3, 1))).containsExactly("job-1/reduce/0 w3@1");
        world.apply(new Command.FenceWorker(w2, WorkerLoss.silentFor(5_000)));
        assertThat(speculative(places(w3, 1))).as("it waits for a map").isEmpty();
    }

    @Test
    void capIsATenthOfTheSlotsIncludingRunningSpeculation() {
        for (int i = 4; i <= 20; i++) {
            world.worker("w" + i);
        }
        JobId job = world.planned(w1, 40, 1);
        for (int i = 0; i < 9; i++) {
            done(map(job, i), w2, 4_000);
        }
        for (int i = 10; i < 18; i++) {
            running(map(job, i), w1, 0.1, 8_000);
        }
        running(map(job, 20), w2, 0.9, 4_000);
        List<Command.AssignAttempt> chosen = speculative(0, Set.of(), places(w3, 9));
        assertThat(chosen).as("of 40 slots").hasSize(4);
        world.apply(chosen.get(0));
        assertThat(speculative(places(w3, 9))).hasSize(3);
    }

    @Test
    void typicalDurationIsTheMedianOfFinishedTasks() {
        JobId job = world.planned(w1, 20, 1);
        done(map(job, 0), w2, 10_000);
        done(map(job, 1), w2, 1_000);
        done(map(job, 2), w2, 4_000);
        running(map(job, 5), w1, 0.1, 9_000);
        assertThat(speculative(0, Set.of(), places(w3, 1)))
                .singleElement()
                .extracting(Command.AssignAttempt::reason)
                .hasFieldOrPropertyWithValue("typicalMillis", 4_000L);
    }

    @Test
    void twoOfFortyAreTheEndOfAStageAndThreeAreNot() {
        JobId job = world.planned(w1, 40, 1);
        for (int i = 3; i < 40; i++) {
            done(map(job, i), w2, 6_000);
        }
        running(map(job, 0), w1, 0.6, 6_500);
        running(map(job, 1), w1, 0.6, 6_500);
        AttemptId third = running(map(job, 2), w2, 0.6, 5_000);
        assertThat(speculative(places(w3, 2))).isEmpty();
        world.commitMap(third, w2);
        assertThat(speculative(places(w3, 2))).hasSize(2);
    }

    @Test
    void activityOnOneWorkerShowsThatTheOtherIsStuck() {
        JobId job = world.planned(w1, 2, 1);
        signs.put(world.run(map(job, 0), w1), new AttemptActivity(0, 0, 30_000, 12_000));
        signs.put(world.run(map(job, 1), w2), new AttemptActivity(0, 0, 30_000, 500));
        assertThat(speculative(places(w3, 1))).containsExactly("job-1/map/0 w3@1");
    }

    @Test
    void speculativeAttemptsOfOneRoundShareTheResourcesOfAWorker() {
        Resources gpu = Resources.NONE.with("gpu", 1);
        WorkerRef busy = world.worker("busy", 4, Resources.NONE.with("gpu", 4));
        WorkerRef idle = world.worker("idle", 4, gpu);
        world.planWith(gpu);
        JobId job = world.planned(w1, 20, 1);
        for (int i = 0; i < 5; i++) {
            done(map(job, i), idle, 4_000);
        }
        running(map(job, 5), busy, 0.1, 6_000);
        running(map(job, 6), busy, 0.1, 6_000);

        assertThat(speculative(places(w3, 8), places(idle, 4))).containsExactly("job-1/map/5 " + idle);
    }
}
