package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.report.Failure;
import dev.jangada.core.state.ClusterImage;
import dev.jangada.core.state.Invariants;
import dev.jangada.testsupport.Slow;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetentionTest {
    private static final long DAY = 86_400_000;

    private final TestCluster world = new TestCluster();
    private final Retention retention =
            new Retention(new Retention.Details(2, 1_000, 4, 1 << 20), 30 * DAY, 6, 1 << 20, 500);

    private void jobsEndedAt(long... times) {
        for (long time : times) {
            world.at(time);
            world.apply(new Command.CancelJob(world.submit(), ""));
        }
    }

    @Test
    void lastJobsKeepTheirDetails() {
        jobsEndedAt(1_000, 1_001);
        assertThat(retention.expired(world.state(), 1_000_000)).isEmpty();
    }

    @Test
    void oldJobsBeyondTheMinimumAreSummarized() {
        jobsEndedAt(1_000, 1_500, 1_600, 1_700);
        assertThat(retention.expired(world.state(), 2_000)).isEmpty();
        assertThat(retention.expired(world.state(), 2_001))
                .containsExactly(new Command.SummarizeJob(new JobId("job-1")));
        assertThat(retention.expired(world.state(), 9_000)).hasSize(2);
    }

    @Test
    void youngJobsAreSummarizedWhenThereAreTooMany() {
        jobsEndedAt(1_000, 1_001, 1_002, 1_003, 1_004);
        assertThat(retention.expired(world.state(), 1_005))
                .containsExactly(new Command.SummarizeJob(new JobId("job-1")));
    }

    @Test
    void largeJobsAreSummarizedWhenTheirEndWasSeen() {
        jobsEndedAt(1_000, 1_001);
        long both = world.state().jobs().stream().mapToLong(Retention::bytesOf).sum();
        assertThat(withBytes(both, 1 << 20).expired(world.state(), 99_000)).isEmpty();
        Retention one = withBytes(both - 1, 1 << 20);
        assertThat(one.expired(world.state(), 31_000)).isEmpty();
        assertThat(one.expired(world.state(), 31_001)).containsExactly(new Command.SummarizeJob(new JobId("job-1")));
    }

    @Test
    void suspectedWorkerIsFencedAfterAWhileAndThenRetired() {
        WorkerRef worker = world.worker("w1");
        world.apply(new Command.SuspectWorker(worker, WorkerLoss.silentFor(5_000)));
        assertThat(retention.expired(world.state(), 1_500)).isEmpty();
        Command fence = new Command.FenceWorker(worker, WorkerLoss.silentFor(5_000));
        assertThat(retention.expired(world.state(), 1_501)).containsExactly(fence);
        world.apply(fence);
        assertThat(retention.expired(world.state(), 1_501)).containsExactly(new Command.RetireWorker(worker.worker()));
    }

    @Test
    void drainedWorkerIsRetiredWhenNothingNeedsIt() {
        WorkerRef worker = world.worker("w1");
        JobId job = world.submit();
        world.assign(new TaskId(job, TaskKind.PLAN, 0), worker);
        world.apply(new Command.DrainWorker(worker.worker()));
        assertThat(retention.expired(world.state(), 1_000)).isEmpty();
        world.apply(new Command.CancelJob(job, ""));
        assertThat(retention.expired(world.state(), 1_000))
                .containsExactly(new Command.RetireWorker(new WorkerId("w1")));
    }

    @Test
    void jobThatEndedFirstIsSummarizedFirst() {
        JobId slow = world.submit();
        jobsEndedAt(1_000, 1_001, 1_002);
        world.at(1_003);
        world.apply(new Command.CancelJob(slow, ""));
        assertThat(retention.expired(world.state(), 9_000))
                .containsExactly(
                        new Command.SummarizeJob(new JobId("job-2")), new Command.SummarizeJob(new JobId("job-3")));
    }

    @Test
    void liveJobsDoNotCountTowardsTheMinimum() {
        jobsEndedAt(1_000, 1_001);
        world.submit();
        world.submit();
        assertThat(retention.expired(world.state(), 1_000_000)).isEmpty();
    }

    private static Retention withBytes(long all, long summaries) {
        return new Retention(new Retention.Details(2, 1_000, 4, all), 30 * DAY, 6, summaries, 500);
    }

    private void cleanUp(Retention by, long now) {
        for (var due = by.expired(world.state(), now); !due.isEmpty(); due = by.expired(world.state(), now)) {
            due.forEach(world::apply);
        }
    }

    @Test
    void summaryAndTokenAreKeptForTheRetentionTime() {
        jobsEndedAt(1_000, DAY, DAY);
        cleanUp(retention, 30 * DAY + 1_000);
        assertThat(world.state().jobByToken("job-1"))
                .hasValueSatisfying(job -> assertThat(job.isSummarized()).isTrue());

        cleanUp(retention, 30 * DAY + 1_001);
        assertThat(world.state().jobs()).hasSize(2);
    }

    @Test
    void summariesAreWithinTheirBytes() {
        jobsEndedAt(1_000, 1_001, 1_002, 1_003, 1_004);
        cleanUp(retention, DAY);
        cleanUp(
                withBytes(
                        1 << 20,
                        Retention.bytesOf(world.state().jobByToken("job-3").orElseThrow())),
                DAY);

        assertThat(world.state().jobs()).extracting(job -> job.id().value()).containsExactly("job-3", "job-4", "job-5");
    }

    @Test
    @Slow
    void thousandsOfSmallJobsDisplaceNeitherAFailureNorAnotherUserAndStopGrowing() {
        WorkerRef worker = world.worker("w1");
        world.submitAs("ana");
        JobId failed = world.submit();
        world.fail(world.run(new TaskId(failed, TaskKind.PLAN, 0), worker), worker, Failure.Kind.PERMANENT);
        world.apply(new Command.CancelJob(failed, "", "", true));
        world.submitAs("bob");
        jobsEndedAt(1_001);

        world.submitAs("ana");
        List<Integer> sizes = new ArrayList<>();
        for (int i = 1; i <= 5_000; i++) {
            jobsEndedAt(7 * DAY + i);
            if (i % 250 == 0) {
                cleanUp(Retention.DEFAULT, 7 * DAY + i);
                ClusterImage image = world.state().image();
                sizes.add(image.jobs().size()
                        + image.forgotten().size()
                        + image.journal().size());
            }
        }

        assertThat(world.state()
                        .job(failed)
                        .orElseThrow()
                        .failureCause()
                        .orElseThrow()
                        .task()
                        .orElseThrow()
                        .cause()
                        .error())
                .contains("no route");
        assertThat(world.state().jobByToken("job-2")).isPresent();
        assertThat(world.state().jobs()).hasSize(3_000);
        assertThat(sizes.subList(15, 20)).containsOnly(sizes.get(15));
        Invariants.check(world.state());
    }
}
