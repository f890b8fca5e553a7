package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import org.junit.jupiter.api.Test;

class RetentionTest {
    private final TestCluster world = new TestCluster();
    private final Retention retention = new Retention(2, 1_000, 4, 1 << 20, 500);

    private void jobsEndedAt(long... times) {
        for (long time : times) {
            world.at(time);
            world.apply(new Command.CancelJob(world.submit(), ""));
        }
    }

    @Test
    void lastJobsAreKeptHoweverOld() {
        jobsEndedAt(1_000, 1_001);
        assertThat(retention.expired(world.state(), 1_000_000)).isEmpty();
    }

    @Test
    void oldJobsBeyondTheMinimumAreForgotten() {
        jobsEndedAt(1_000, 1_500, 1_600, 1_700);
        assertThat(retention.expired(world.state(), 2_000)).isEmpty();
        assertThat(retention.expired(world.state(), 2_001)).containsExactly(new Command.ForgetJob(new JobId("job-1")));
        assertThat(retention.expired(world.state(), 9_000)).hasSize(2);
    }

    @Test
    void youngJobsAreForgottenWhenThereAreTooMany() {
        jobsEndedAt(1_000, 1_001, 1_002, 1_003, 1_004);
        assertThat(retention.expired(world.state(), 1_005)).containsExactly(new Command.ForgetJob(new JobId("job-1")));
    }

    @Test
    void largeJobsAreForgottenWhenTheirEndWasSeen() {
        jobsEndedAt(1_000, 1_001);
        long both = world.state().stateBytes();
        assertThat(new Retention(2, 1_000, 4, both, 500).expired(world.state(), 99_000))
                .isEmpty();
        Retention one = new Retention(2, 1_000, 4, both - 1, 500);
        assertThat(one.expired(world.state(), 31_000)).isEmpty();
        assertThat(one.expired(world.state(), 31_001)).containsExactly(new Command.ForgetJob(new JobId("job-1")));
    }

    @Test
    void fencedWorkerIsRetiredAfterAWhile() {
        WorkerRef worker = world.worker("w1");
        world.apply(new Command.FenceWorker(worker, "silent"));
        assertThat(retention.expired(world.state(), 1_500)).isEmpty();
        assertThat(retention.expired(world.state(), 1_501))
                .containsExactly(new Command.RetireWorker(new WorkerId("w1")));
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
    void jobThatEndedFirstIsForgottenFirst() {
        JobId slow = world.submit();
        jobsEndedAt(1_000, 1_001, 1_002);
        world.at(1_003);
        world.apply(new Command.CancelJob(slow, ""));
        assertThat(retention.expired(world.state(), 9_000))
                .containsExactly(new Command.ForgetJob(new JobId("job-2")), new Command.ForgetJob(new JobId("job-3")));
    }

    @Test
    void liveJobsDoNotCountTowardsTheMinimum() {
        jobsEndedAt(1_000, 1_001);
        world.submit();
        world.submit();
        assertThat(retention.expired(world.state(), 1_000_000)).isEmpty();
    }
}
