package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimeoutsTest {
    private static final JobSpec.Options HASTY =
            new JobSpec.Options(4, 100, true, 2_000, 10_000, 0, 0, HoldPolicy.DEFAULT);

    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final Map<AttemptId, AttemptActivity> signs = new HashMap<>();

    private List<Command.TimeOutAttempt> silent() {
        return Timeouts.timedOutAttempts(world.state(), attempt -> Optional.ofNullable(signs.get(attempt)));
    }

    private void quietFor(AttemptId attempt, long millis) {
        signs.put(attempt, new AttemptActivity(0, 0, millis, millis));
    }

    @Test
    void attemptIsTimedOutAfterTheTimeoutOfItsJob() {
        AttemptId hasty = world.run(new TaskId(world.planned(w1, 1, 1, HASTY), TaskKind.MAP, 0), w1);
        AttemptId usual = world.run(new TaskId(world.planned(w1, 1, 1), TaskKind.MAP, 0), w1);
        quietFor(hasty, 1_999);
        quietFor(usual, 599_999);
        assertThat(silent()).isEmpty();
        quietFor(hasty, 2_000);
        quietFor(usual, 600_000);
        assertThat(silent())
                .containsExactly(
                        new Command.TimeOutAttempt(hasty, w1, 2_000, ""),
                        new Command.TimeOutAttempt(usual, w1, 600_000, ""));
    }

    @Test
    void queuedAttemptDoesNotTimeOut() {
        TaskId waiting = new TaskId(world.planned(w1, 1, 1, HASTY), TaskKind.MAP, 0);
        world.assign(waiting, w1);
        signs.put(waiting.attempt(0), new AttemptActivity(0, 0, 0, 9_000));
        assertThat(silent()).isEmpty();
        quietFor(waiting.attempt(0), 9_000);
        assertThat(silent()).as("it has a slot: why does it not run?").hasSize(1);
    }

    @Test
    void unobservedAttemptDoesNotTimeOut() {
        world.run(new TaskId(world.planned(w1, 1, 1, HASTY), TaskKind.MAP, 0), w1);
        assertThat(silent()).isEmpty();
    }

    @Test
    void jobsExpireAtTheirDeadlineAndOnlyThoseThatHaveOne() {
        world.at(5_000);
        JobId planned = world.planned(w1, 1, 1, HASTY);
        JobId waiting = world.submit(HASTY);
        world.submit();
        assertThat(Timeouts.expiredJobs(world.state(), 14_999)).isEmpty();
        assertThat(Timeouts.expiredJobs(world.state(), 15_000))
                .containsExactly(new Command.ExpireJob(planned), new Command.ExpireJob(waiting));
        world.at(15_000);
        world.apply(new Command.ExpireJob(waiting));
        assertThat(Timeouts.expiredJobs(world.state(), 15_000)).containsExactly(new Command.ExpireJob(planned));
    }

    @Test
    void plansTimeOutAndExpireToo() {
        world.at(5_000);
        JobId job = world.submit(HASTY);
        AttemptId plan = world.run(new TaskId(job, TaskKind.PLAN, 0), w1);
        quietFor(plan, 2_000);
        assertThat(silent()).containsExactly(new Command.TimeOutAttempt(plan, w1, 2_000, ""));
        assertThat(Timeouts.expiredJobs(world.state(), 15_000)).containsExactly(new Command.ExpireJob(job));
    }

    @Test
    void publishingAndCleanupTimeOutEvenIfTheJobWaitsForEver() {
        JobId job = world.submit(new JobSpec.Options(4, 100, true, 0, 10_000, 0, 0, HoldPolicy.DEFAULT));
        AttemptId plan = world.run(new TaskId(job, TaskKind.PLAN, 0), w1);
        PlanSummary nothing = new PlanSummary(0, 0, true, true, Blob.EMPTY, 0, 0);
        world.apply(new Command.CommitAttempt(
                plan, w1, new AttemptResult.Planned(nothing, Optional.empty(), CounterSet.EMPTY)));
        AttemptId publish = world.run(new TaskId(job, TaskKind.PUBLISH, 0), w1);
        quietFor(publish, 599_999);
        assertThat(silent()).isEmpty();
        quietFor(publish, 600_000);
        assertThat(silent()).containsExactly(new Command.TimeOutAttempt(publish, w1, 600_000, ""));
        assertThat(Timeouts.expiredJobs(world.state(), 11_000)).containsExactly(new Command.ExpireJob(job));

        world.apply(new Command.CancelJob(job, ""));
        AttemptId abort = world.run(new TaskId(job, TaskKind.ABORT, 0), w1);
        quietFor(abort, 600_000);
        assertThat(silent()).containsExactly(new Command.TimeOutAttempt(abort, w1, 600_000, ""));
    }
}
