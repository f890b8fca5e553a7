package dev.jangada.master.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.TaskUsage;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.protocol.v1.LoggedCommand;
import dev.jangada.protocol.v1.SavedState;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the size that counts against the memory quota with the real heap, before and after a snapshot. */
@Slow
class HeapEstimateTest {
    private static final int TASKS = 20_000;

    private final Coordinator core = new Coordinator(new ClusterState());
    private final WorkerRef worker = new WorkerRef(new WorkerId("worker-1"), 1);
    private long index;

    enum Shape {
        WAITING_TASKS,
        MAPS,
        MAPS_WITH_PARTS,
        MANY_COUNTERS,
        RETRIES,
        SMALL_JOBS,
        LONG_HISTORIES
    }

    static Stream<Shape> shapes() {
        return Tier.isLongForm() ? Stream.of(Shape.values()) : Stream.of(Shape.MAPS_WITH_PARTS, Shape.LONG_HISTORIES);
    }

    @ParameterizedTest
    @MethodSource("shapes")
    void estimateIsAtLeastTheRealHeap(Shape shape) throws MalformedMessageException {
        apply(new Command.SetQuota(Limits.MAX_QUOTA_BYTES));
        WorkerProfile profile = new WorkerProfile("w:1", "host", "/d", 2, "1", false, Resources.NONE);
        apply(new Command.RegisterWorker(worker.worker(), "process", profile, 0, List.of()));
        runJob(3, 12, 1, true); // Loads the classes.
        restored();
        long estimatedBefore = core.state().stateBytes();
        long before = liveHeap();

        switch (shape) {
            case WAITING_TASKS -> plan(10 * TASKS, 1);
            case MAPS -> runJob(TASKS, 12, 0, false);
            case MAPS_WITH_PARTS -> runJob(TASKS, 12, 0, true);
            case MANY_COUNTERS -> runJob(TASKS / 4, Limits.COUNTERS_PER_ATTEMPT, 0, false);
            case RETRIES -> runJob(TASKS / 4, 12, 3, false);
            case SMALL_JOBS -> repeat(800, () -> runJob(2, 12, 0, false));
            case LONG_HISTORIES -> repeat(20, () -> runJob(200, 12, 3, false));
        }
        long applied = liveHeap() - before;
        ClusterState copy = restored();
        long loaded = liveHeap() - before - applied;

        long estimate = core.state().stateBytes() - estimatedBefore;
        System.out.printf("%s: estimate %,d, applied %,d, loaded %,d%n", shape, estimate, applied, loaded);
        assertThat(copy.stateBytes()).isEqualTo(core.state().stateBytes());
        assertThat(Math.max(applied, loaded)).isLessThan(estimate * 11 / 10);
        if (shape != Shape.WAITING_TASKS) { // Their reservation is not used yet.
            assertThat(Math.max(applied, loaded)).isGreaterThan(estimate / 2);
        }
        Reference.reachabilityFence(copy);
    }

    private static void repeat(int times, Runnable action) {
        IntStream.range(0, times).forEach(i -> action.run());
    }

    /** Several collections in a row also compact the space that a collector usually leaves between objects. */
    private static long liveHeap() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            ManagementFactory.getMemoryMXBean().gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least;
    }

    private ClusterState restored() throws MalformedMessageException {
        byte[] bytes = Codecs.STATE.encode(core.state().image()).toByteArray();
        try {
            return ClusterState.of(Codecs.STATE.decode(SavedState.parseFrom(bytes)));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private JobId plan(int maps, int reduces) {
        JobId job = core.state().nextJobId();
        Optional<JobSpec.Output> output = Optional.of(JobSpec.Output.files("/out/" + job));
        JobSpec.Program program = JobSpec.Program.builtIn("x");
        apply(new Command.SubmitJob(
                job.value(),
                new JobSpec("count", program, List.of(), List.of(), List.of(), output, JobSpec.Options.DEFAULT)));
        AttemptId plan = assign(new TaskId(job, TaskKind.PLAN, 0), 0);
        apply(new Command.AddSplits(plan, worker, 0, Collections.nCopies(maps, Blob.copyOf(new byte[26]))));
        PlanSummary summary = new PlanSummary(maps, reduces, true, true, Blob.EMPTY, 1, 1);
        apply(new Command.CommitAttempt(
                plan, worker, new AttemptResult.Planned(summary, Optional.empty(), CounterSet.EMPTY)));
        return job;
    }

    /** Commits all maps but the last, so that the step keeps everything. */
    private void runJob(int maps, int counters, int failures, boolean hasParts) {
        JobId job = plan(maps, hasParts ? 0 : 1);
        TreeMap<String, Long> values = new TreeMap<>();
        IntStream.range(0, counters).forEach(i -> values.put("counter-" + i, 1_000L + i));
        for (int map = 0; map < maps - 1; map++) {
            TaskId task = new TaskId(job, TaskKind.MAP, map);
            for (int i = 0; i < failures; i++) {
                Failure failure = new Failure(Failure.Kind.USER_CODE, "x".repeat(2_000), "");
                apply(new Command.FailAttempt(assign(task, i), worker, failure));
            }
            Optional<PartMetadata> part = hasParts
                    ? Optional.of(new PartMetadata(String.format(Locale.ROOT, "part-m-%05d", map), 1, 1, 0))
                    : Optional.empty();
            apply(new Command.CommitAttempt(
                    assign(task, failures),
                    worker,
                    new AttemptResult.Mapped(new CounterSet(values), hasParts ? 0 : 1, part, ShuffleSize.NONE, 0),
                    new AttemptStatistics(1, "", 0, new TaskUsage(1, 0, 0, 1))));
        }
    }

    private AttemptId assign(TaskId task, int number) {
        apply(new Command.AssignAttempt(task, worker, AssignmentReason.MAX_FREE_SLOTS));
        return task.attempt(number);
    }

    /** Takes the command through the log's bytes, so that it shares no object with another. */
    private void apply(Command command) {
        try {
            byte[] bytes = Codecs.COMMAND.encode(command).toByteArray();
            Command decoded = Codecs.COMMAND.decode(LoggedCommand.parseFrom(bytes));
            index++;
            assertThat(core.apply(new EntryPosition(1, index, index, LogFormat.latest()), decoded)
                            .reply())
                    .isNotInstanceOf(Reply.Refused.class);
        } catch (InvalidProtocolBufferException | MalformedMessageException e) {
            throw new AssertionError(e);
        }
    }
}
