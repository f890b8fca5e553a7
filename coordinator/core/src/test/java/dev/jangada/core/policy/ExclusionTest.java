package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.report.Failure;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ExclusionTest {
    private static final long NOW = 1_000;

    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");

    private Exclusion exclusion() {
        return Exclusion.of(world.state(), NOW, Availability.ALL);
    }

    private static TaskId map(JobId job, int index) {
        return new TaskId(job, TaskKind.MAP, index);
    }

    private void failsOn(TaskId task, WorkerRef worker) {
        world.fail(world.run(task, worker), worker);
    }

    private void succeedsOn(TaskId task, WorkerRef worker) {
        world.commitMap(world.run(task, worker), worker);
    }

    private void failsAndSucceedsElsewhere(TaskId task, WorkerRef bad, WorkerRef good) {
        failsOn(task, bad);
        succeedsOn(task, good);
    }

    @Test
    void twoTasksThatSucceededElsewhereExcludeAWorkerFromTheirJob() {
        JobId job = world.planned(w2, 5, 1);
        JobId other = world.planned(w2, 5, 1);
        failsAndSucceedsElsewhere(map(job, 0), w1, w2);
        failsOn(map(job, 1), w1);
        assertThat(exclusion().from(job, w1.worker()))
                .as("one did not succeed yet")
                .isEmpty();
        succeedsOn(map(job, 1), w2);
        assertThat(exclusion().from(job, w1.worker()))
                .contains(new ExclusionReason.FailedTasks(
                        job, List.of(new TaskId(job, TaskKind.MAP, 0), new TaskId(job, TaskKind.MAP, 1)), true));
        assertThat(exclusion().from(other, w1.worker())).isEmpty();
        assertThat(exclusion().fromAll(w1.worker())).isEmpty();
        assertThat(exclusion().reasons(world.state().trusted(w1).orElseThrow())).hasSize(1);
        assertThat(exclusion().from(job, w2.worker())).isEmpty();
    }

    @Test
    void evidenceAddsUpOverStepsAndOutlastsThemForTenMinutes() {
        JobId job = world.submit();
        for (int number = 1; number <= 6; number++) {
            StepId step = new StepId(job, number);
            world.planWithNextStep(step, w2, 1);
            if (number <= 2) {
                assertThat(exclusion().from(job, w1.worker())).isEmpty();
                failsOn(new TaskId(step, TaskKind.MAP, 0), w1);
            } else {
                assertThat(exclusion().from(job, w1.worker()))
                        .as("step %d", number)
                        .hasValueSatisfying(why -> assertThat(((ExclusionReason.FailedTasks) why).tasks())
                                .extracting(TaskId::toString)
                                .startsWith("job-1/map/0", "job-1-2/map/0"));
            }
            succeedsOn(new TaskId(step, TaskKind.MAP, 0), w2);
        }
        assertThat(exclusion().from(job, w2.worker())).isEmpty();
        assertThat(Exclusion.of(world.state(), NOW + 600_001, Availability.ALL).from(job, w1.worker()))
                .isEmpty();
    }

    @Test
    void oneTaskThatFailsOftenIsNoEvidenceAndNeitherIsAFetch() {
        JobId job = world.planned(w2, 5, 1);
        failsOn(map(job, 0), w1);
        failsAndSucceedsElsewhere(map(job, 0), w1, w2);
        AttemptId fetch = world.run(map(job, 1), w1);
        world.apply(new Command.FailAttempt(fetch, w1, new Failure(Failure.Kind.FETCH, "not there", "")));
        succeedsOn(map(job, 1), w2);
        assertThat(exclusion().from(job, w1.worker())).isEmpty();
    }

    @Test
    void excludedWorkerGetsNoAttemptsOfTheJob() {
        JobId job = world.planned(w2, 5, 1);
        failsAndSucceedsElsewhere(map(job, 0), w1, w2);
        failsAndSucceedsElsewhere(map(job, 1), w1, w2);
        JobId other = world.planned(w2, 2, 1);
        List<Placement.FreeCapacity> open =
                List.of(new Placement.FreeCapacity(w1, 9), new Placement.FreeCapacity(w2, 1));
        assertThat(NewLeader.assign(world.state(), open, Set.of(), 10, NOW, exclusion()))
                .extracting(each -> each.task() + " " + each.worker())
                .containsExactly("job-1/map/2 w2@1", "job-2/map/0 w1@1", "job-2/map/1 w1@1");
        assertThat(other).isNotEqualTo(job);
    }

    @Test
    void threeJobsExcludeAWorkerFromAllForTenMinutes() {
        for (int i = 0; i < 3; i++) {
            JobId job = world.planned(w2, 5, 1);
            assertThat(exclusion().fromAll(w1.worker())).isEmpty();
            failsAndSucceedsElsewhere(map(job, 0), w1, w2);
        }
        JobId next = world.planned(w2, 5, 1);
        assertThat(exclusion().from(next, w1.worker())).contains(new ExclusionReason.FailedJobs(3, 600_000));
        assertThat(exclusion().reasons(world.state().trusted(w1).orElseThrow()))
                .containsExactly(new ExclusionReason.FailedJobs(3, 600_000));
        assertThat(Exclusion.of(world.state(), NOW + 600_000, Availability.ALL).fromAll(w1.worker()))
                .isPresent();
        assertThat(Exclusion.of(world.state(), NOW + 600_001, Availability.ALL).fromAll(w1.worker()))
                .isEmpty();
    }

    @Test
    void neverMoreThanHalfOfTheWorkersAreExcluded() {
        WorkerRef w3 = world.worker("w3");
        JobId job = world.planned(w2, 9, 1);
        failsAndSucceedsElsewhere(map(job, 0), w1, w3);
        failsAndSucceedsElsewhere(map(job, 1), w1, w3);
        failsAndSucceedsElsewhere(map(job, 2), w2, w3);
        failsAndSucceedsElsewhere(map(job, 3), w2, w3);
        failsAndSucceedsElsewhere(map(job, 4), w2, w3);
        assertThat(exclusion().from(job, w2.worker())).as("the worst").isPresent();
        assertThat(exclusion().from(job, w1.worker())).isEmpty();
        world.apply(new Command.FenceWorker(w3, WorkerLoss.silentFor(5_000)));
        world.apply(new Command.FenceWorker(w1, WorkerLoss.silentFor(5_000)));
        assertThat(exclusion().from(job, w2.worker())).as("the last").isEmpty();
    }

    @Test
    void newEpochClearsTheEvidence() {
        JobId job = world.planned(w2, 5, 1);
        failsAndSucceedsElsewhere(map(job, 0), w1, w2);
        failsAndSucceedsElsewhere(map(job, 1), w1, w2);
        world.apply(new Command.FenceWorker(w1, WorkerLoss.silentFor(5_000)));
        world.apply(new Command.RegisterWorker(
                w1.worker(),
                "w1",
                world.state().worker(w1.worker()).orElseThrow().profile(),
                0,
                List.of()));
        assertThat(exclusion().from(job, w1.worker())).isEmpty();
    }

    @Test
    void drainingWorkersDoNotCountTowardsTheExclusionLimit() {
        WorkerRef w3 = world.worker("w3");
        JobId job = world.planned(w2, 9, 1);
        failsAndSucceedsElsewhere(map(job, 0), w2, w3);
        failsAndSucceedsElsewhere(map(job, 1), w2, w3);
        world.apply(new Command.DrainWorker(w1.worker()));
        assertThat(exclusion().from(job, w2.worker())).as("one of two").isPresent();
        world.apply(new Command.DrainWorker(w3.worker()));
        assertThat(exclusion().from(job, w2.worker())).as("the last").isEmpty();
    }

    @Test
    void clusterWideExclusionsCountTowardsAJobsLimit() {
        WorkerRef w3 = world.worker("w3");
        for (int i = 0; i < 3; i++) {
            JobId job = world.planned(w3, 5, 1);
            failsAndSucceedsElsewhere(map(job, 0), w1, w3);
            failsAndSucceedsElsewhere(map(job, 1), w2, w3);
            failsAndSucceedsElsewhere(map(job, 2), w2, w3);
        }
        assertThat(exclusion().fromAll(w1.worker())).as("the first of two").isPresent();
        assertThat(exclusion().fromAll(w2.worker())).isEmpty();
        assertThat(exclusion().from(new JobId("job-1"), w2.worker())).isEmpty();
    }
}
