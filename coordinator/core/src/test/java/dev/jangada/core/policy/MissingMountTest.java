package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Unsuitability;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.report.Failure;
import dev.jangada.core.spec.JobOrigin;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MissingMountTest {
    private static final JobOrigin.Directory DATA = new JobOrigin.Directory("/data", 7, true);

    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");
    private final DirectoryTable table = new DirectoryTable();

    MissingMountTest() {
        world.submitWith(new JobOrigin.Paths(List.of(DATA), List.of()));
    }

    private void update(long wallMillis) {
        table.update(world.state(), Set.of(w1.worker(), w2.worker()), wallMillis);
    }

    private void check(WorkerRef worker, String error, long millis) {
        table.checked(worker.worker(), DATA, error, millis, millis + 10);
    }

    private Exclusion exclusion(long millis) {
        return Exclusion.of(world.state(), millis, Availability.ALL.with(table.outages(millis), Map.of()));
    }

    private JobState state(JobId job) {
        return world.state().job(job).orElseThrow().state();
    }

    @Test
    void workerIsBlamedOnlyWhileAnotherCanUseTheDirectory() {
        world.submit();
        update(1_000);
        check(w2, "", 1_000);
        check(w1, "gone", 2_000);
        check(w1, "gone", 5_000);
        assertThat(table.outages(5_100))
                .as("the directory may have been deleted")
                .isEmpty();

        check(w2, "", 6_000);
        assertThat(table.outages(6_100)).containsExactly(new DirectoryTable.Outage(w1.worker(), DATA, "gone"));
        assertThat(table.outages(60_000)).isEmpty();

        check(w1, "", 7_000);
        check(w1, "gone", 8_000);
        check(w2, "", 9_000);
        assertThat(table.outages(9_100)).as("one failure").isEmpty();
    }

    @Test
    void directoriesAreCheckedForAnHourAfterTheirJob() {
        world.apply(new Command.CancelJob(world.submit(), "test"));

        update(3_600_000);
        assertThat(table.watched()).containsExactly(DATA);
        update(3_700_000);
        assertThat(table.watched()).isEmpty();
    }

    @Test
    void runningAttemptsOfOnlyTheAffectedJobsAreTakenBack() {
        JobId job = world.planned(w2, 2, 1);
        AttemptId hanging = world.run(new TaskId(job, TaskKind.MAP, 0), w1);
        world.submitWith(JobOrigin.Paths.UNKNOWN);
        JobId other = world.planned(w2, 1, 1);
        world.run(new TaskId(other, TaskKind.MAP, 0), w1);
        update(1_000);
        check(w1, "it does not answer", 1_000);
        check(w1, "it does not answer", 2_000);
        check(w2, "", 3_000);

        Exclusion exclusion = exclusion(4_000);

        assertThat(exclusion.from(job, w1.worker()))
                .contains(new ExclusionReason.Unsuitable(
                        new Unsuitability(job, Unsuitability.Kind.DIRECTORY_UNUSABLE, "/data")));
        assertThat(exclusion.from(other, w1.worker())).isEmpty();
        assertThat(exclusion.releases(world.state()))
                .map(Command.ReleaseAttempt::attempt)
                .containsExactly(hanging);
    }

    @Test
    void workerThatDisagreedWithTheClientNeverPlansWhileAnotherCan() {
        world.submitWith(new JobOrigin.Paths(List.of(DATA), List.of("w1")));
        JobId planned = world.planned(w2, 1, 1);
        Exclusion before = exclusion(2_000);
        JobId waiting = world.submit();

        assertThat(before.isOutdated(world.state())).isTrue();
        assertThat(exclusion(2_000).isOutdated(world.state())).isFalse();
        assertThat(exclusion(2_000).from(planned, w1.worker())).isPresent();
        assertThat(exclusion(600_000).from(planned, w1.worker())).isEmpty();
        assertThat(exclusion(600_000).from(waiting, w1.worker())).isPresent();
    }

    @Test
    void jobFailsOnlyWhenNoWorkerSeesItsFiles() {
        JobId job = world.planned(w2, 1, 1);
        TaskId map = new TaskId(job, TaskKind.MAP, 0);
        int tries = world.state().job(job).orElseThrow().spec().options().failureBudget();
        for (int i = 0; i < tries; i++) {
            world.fail(world.run(map, w1), w1, Failure.Kind.UNSHARED);
        }
        assertThat(state(job)).isEqualTo(JobState.RUNNING);
        assertThat(exclusion(2_000).from(job, w1.worker())).isPresent();

        world.fail(world.run(map, w2), w2, Failure.Kind.UNSHARED);

        assertThat(state(job)).isEqualTo(JobState.FAILING);
    }
}
