package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.StateQuota;
import dev.jangada.core.report.Failure;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Job;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QuotaTest {
    private static final long MIB = 1 << 20;
    private static final Failure LONG_FAILURE =
            new Failure(Failure.Kind.USER_CODE, "\u20ac".repeat(Limits.REASON_LENGTH), "");

    private final TestCluster world = new TestCluster();
    private final WorkerRef worker = world.worker("w1");

    private Optional<Long> quotaFor(Long... heapMebibytes) {
        List<Long> heaps = Stream.of(heapMebibytes).map(heap -> heap * MIB).toList();
        return QuotaSizing.due(world.state(), heaps).map(command -> command.bytes() / MIB);
    }

    /** Commits a map after three failures, so that it uses several times its reservation. */
    private void commitLargeMap(JobId job, int index) {
        TaskId task = new TaskId(job, TaskKind.MAP, index);
        for (int i = 0; i < 3; i++) {
            world.apply(new Command.FailAttempt(world.run(task, worker), worker, LONG_FAILURE));
        }
        world.commitMap(world.run(task, worker), worker);
    }

    @Test
    void quotaFollowsTheSmallestHeap() {
        assertThat(quotaFor(6_000L, 1_200L, 6_000L)).hasValue(200L);
        assertThat(quotaFor(100L)).hasValue(32L);
        assertThat(quotaFor(100_000L)).hasValue(2_048L);
        assertThat(quotaFor(384L)).isEmpty();
    }

    @Test
    void unknownHeapLetsTheQuotaFallButNotRise() {
        assertThat(quotaFor(6_000L, QuotaSizing.UNKNOWN)).isEmpty();
        assertThat(quotaFor(240L, QuotaSizing.UNKNOWN)).hasValue(40L);
    }

    @Test
    void quotaDoesNotFallBelowWhatJobsHold() {
        world.apply(new Command.SetQuota(512 * MIB));
        world.planned(worker, 200_000, 1);

        assertThat(quotaFor(192L)).hasValue(world.state().heldBytes() / MIB);
        assertThat(world.state().heldBytes()).isGreaterThan(100 * MIB);
    }

    @Test
    void planWhoseTasksDoNotFitIsRefused() {
        world.planned(worker, 100_000, 1);

        assertThatThrownBy(() -> world.planned(worker, 100_000, 1))
                .hasMessageContaining("the plan of job-2 needs 49 MiB of master memory")
                .hasMessageContaining("give the masters a larger heap, or use fewer tasks");
    }

    @Test
    void largestStepFitsTheShareOfOneUserOnAHeapOfSixGibibytes() {
        world.apply(QuotaSizing.due(world.state(), List.of(6_144 * MIB)).orElseThrow());
        world.submitAs("ana");
        world.planned(worker, Limits.TASKS_PER_JOB - 1, 1);

        world.submitAs("bob");
        world.planned(worker, 500_000, 1);
    }

    @Test
    void tasksOfAJobThatHasJustEndedMakeRoomForTheNext() {
        world.apply(new Command.SetQuota(32 * MIB));
        JobId first = world.planned(worker, 3_000, 1);
        IntStream.range(0, 3_000).forEach(map -> commitLargeMap(first, map));
        world.apply(new Command.CancelJob(first, "", "", true));
        assertThat(Retention.DEFAULT.expired(world.state(), 1_000)).isEmpty();

        world.planned(worker, 50_000, 1);

        assertThat(Retention.DEFAULT.expired(world.state(), 1_000)).containsExactly(new Command.SummarizeJob(first));
    }

    @Test
    void stepThatWasRolledBackGivesWayToItsRepetition() {
        WorkerRef other = world.worker("w2");
        JobSpec.Options withoutCheckpoints = new JobSpec.Options(4, 100, true, 0, 0, 0, 0, HoldPolicy.DEFAULT);
        Job job = world.state().job(world.submit(withoutCheckpoints)).orElseThrow();
        for (WorkerRef holder : List.of(worker, other)) {
            StepId small = job.currentStep().id();
            world.planWithNextStep(small, holder, 1);
            world.commitMap(world.run(new TaskId(small, TaskKind.MAP, 0), holder), holder);
            world.planWithNextStep(job.currentStep().id(), holder, 90_000);
            assertThat(job.undone()).isEmpty();

            world.apply(new Command.SuspectWorker(holder, WorkerLoss.silentFor(5_000)));
            world.apply(new Command.GiveUpOutputs(job.id(), holder));
            assertThat(job.undone()).isPresent();
        }
    }

    @Test
    void jobThatOutgrowsTheQuotaIsEvictedAndNoOther() {
        world.apply(new Command.SetQuota(32 * MIB));
        JobId modest = world.planned(worker, 100, 1);
        IntStream.range(0, 99).forEach(map -> commitLargeMap(modest, map));
        JobId greedy = world.planned(worker, 50_000, 1);
        for (int map = 0; StateQuota.jobToEvict(world.state()).isEmpty(); map++) {
            commitLargeMap(greedy, map);
        }

        assertThat(world.state().stateBytes()).isBetween(40 * MIB, 41 * MIB);
        assertThatThrownBy(() -> world.apply(new Command.EvictJob(modest))).hasMessageContaining("has not outgrown");
        world.apply(new Command.EvictJob(greedy));
        assertThat(world.state()
                        .job(greedy)
                        .orElseThrow()
                        .failureCause()
                        .orElseThrow()
                        .reason())
                .isInstanceOf(StopReason.OverQuota.class);
        assertThat(StateQuota.jobToEvict(world.state())).isEmpty();
    }

    @Test
    void growthOfOneUserLeavesRoomForOthers() {
        world.apply(new Command.SetQuota(32 * MIB));
        world.submitAs("ana");
        JobId greedy = world.planned(worker, 25_000, 1);
        for (int map = 0; StateQuota.jobToEvict(world.state()).isEmpty(); map++) {
            commitLargeMap(greedy, map);
        }

        assertThat(world.state().stateBytes()).isBetween(24 * MIB, 25 * MIB);
    }
}
