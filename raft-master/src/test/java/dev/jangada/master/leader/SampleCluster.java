package dev.jangada.master.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Task;
import dev.jangada.master.replication.NodeClocks;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A leader's state with two single-slot workers, for tests of views. Every command must be accepted. */
public final class SampleCluster {
    public static final WorkerRef W1 = new WorkerRef(new WorkerId("w1"), 1);
    public static final WorkerRef W2 = new WorkerRef(new WorkerId("w2"), 1);

    private final Coordinator coordinator = new Coordinator(new ClusterState());
    private final SoftState soft = new SoftState(0, () -> 0, new NodeClocks("m1", () -> 0, () -> 0), false);
    private long term;
    private long index;
    private long now = 1_000;

    public SampleCluster() {
        elect("m1");
        register(W1.worker());
        register(W2.worker());
    }

    public ClusterState state() {
        return coordinator.state();
    }

    public SoftState soft() {
        return soft;
    }

    public long now() {
        return now;
    }

    public void pass(long millis) {
        now += millis;
    }

    public void apply(Command... commands) {
        for (Command command : commands) {
            assertThat(coordinator
                            .apply(new EntryPosition(term, ++index, now, LogFormat.latest()), command)
                            .reply())
                    .isNotInstanceOf(Reply.Refused.class);
        }
    }

    public void elect(String master) {
        term++;
        apply(new Command.BeginTerm(master, 400));
    }

    /** Passes over a term without a leader. */
    public void skipTerm() {
        term++;
    }

    public void register(WorkerId worker) {
        apply(new Command.RegisterWorker(
                worker,
                "process" + index,
                new WorkerProfile("h:1", "h", "/d", 1, "0", false, dev.jangada.api.Resources.NONE),
                0,
                List.of()));
        soft.heard(worker, true, 0);
    }

    public void measure(WorkerId worker, Resources resources) {
        soft.measured(worker, WorkerMetrics.newBuilder().setResources(resources).build());
    }

    /** Submits and plans a reduce-only job with a failure budget of one. */
    public Job job(String submitter, Map<String, String> labels, int reduces) {
        JobId id = state().nextJobId();
        JobSpec.Options options = new JobSpec.Options(2, 9, true, 0, 0, 0, 0, HoldPolicy.DEFAULT);
        JobSpec spec = new JobSpec(
                "count", JobSpec.Program.builtIn("d"), List.of(), List.of(), List.of(), Optional.empty(), options);
        apply(new Command.SubmitJob(id.value(), spec.with(new JobOrigin(submitter, new TreeMap<>(labels)))));
        return plan(id, reduces);
    }

    /** Gives a submitted job a plan with only reduce tasks, which publishes nothing. */
    public Job plan(JobId id, int reduces) {
        TaskId plan = new TaskId(id, TaskKind.PLAN, 0);
        apply(
                new Command.AssignAttempt(plan, W1, AssignmentReason.MAX_FREE_SLOTS),
                new Command.CommitAttempt(
                        plan.attempt(0),
                        W1,
                        new AttemptResult.Planned(
                                new PlanSummary(0, reduces, true, false, Blob.EMPTY, 1, 1),
                                Optional.empty(),
                                CounterSet.EMPTY)));
        return state().job(id).orElseThrow();
    }

    /** Submits and plans a job with map tasks, reduce tasks and an output. */
    public Job jobWithMaps(int maps, int reduces) {
        JobId id = state().nextJobId();
        TaskId plan = new TaskId(id, TaskKind.PLAN, 0);
        JobSpec spec = new JobSpec(
                "count",
                JobSpec.Program.builtIn("d"),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(JobSpec.Output.files("/out/" + id)),
                JobSpec.Options.DEFAULT);
        apply(
                new Command.SubmitJob(id.value(), spec),
                new Command.AssignAttempt(plan, W1, AssignmentReason.MAX_FREE_SLOTS));
        for (int from = 0; from < maps; from += 500) {
            List<Blob> splits = Collections.nCopies(Math.min(500, maps - from), Blob.EMPTY);
            apply(new Command.AddSplits(plan.attempt(0), W1, from, splits));
        }
        apply(new Command.CommitAttempt(
                plan.attempt(0),
                W1,
                new AttemptResult.Planned(
                        new PlanSummary(maps, reduces, true, true, Blob.EMPTY, 1, 1),
                        Optional.empty(),
                        CounterSet.EMPTY)));
        return state().job(id).orElseThrow();
    }

    /** Starts the first map task that is ready. */
    public AttemptId startMap(Job job, WorkerRef worker) {
        Stage maps = job.stage(TaskKind.MAP).orElseThrow();
        return start(job, maps.id(maps.nextReady(0)), worker);
    }

    /** Runs one map task on each of the workers, all at the same time. */
    public void map(Job job, long millis, WorkerRef... workers) {
        List<AttemptId> attempts =
                Stream.of(workers).map(worker -> startMap(job, worker)).toList();
        pass(millis);
        for (int i = 0; i < workers.length; i++) {
            apply(new Command.CommitAttempt(
                    attempts.get(i),
                    workers[i],
                    new AttemptResult.Mapped(CounterSet.EMPTY, 10, Optional.empty(), ShuffleSize.NONE, 0),
                    new AttemptStatistics(millis, "", 0)));
        }
    }

    public void suspect(WorkerRef worker) {
        apply(new Command.SuspectWorker(worker, WorkerLoss.silentFor(5_000), List.of()));
    }

    public AttemptId start(Job job, int reduce, WorkerRef worker) {
        return start(job, new TaskId(job.id(), TaskKind.REDUCE, reduce), worker);
    }

    private AttemptId start(Job job, TaskId task, WorkerRef worker) {
        AttemptId attempt = task.attempt(job.task(task).map(Task::started).orElse(0));
        apply(
                new Command.AssignAttempt(task, worker, AssignmentReason.MAX_FREE_SLOTS),
                new Command.StartAttempt(attempt, worker));
        return attempt;
    }

    /** Runs a reduce task to completion. If a hot key is given, it has half of the records. */
    public void reduce(Job job, int reduce, long millis, long records, String hotKey) {
        AttemptId attempt = start(job, reduce, W1);
        pass(millis);
        CounterSet counters = new CounterSet(new TreeMap<>(Map.of("reduce.input.records", records)));
        PartMetadata part = new PartMetadata("part-r-%05d".formatted(reduce), 1, 1, 0);
        apply(new Command.CommitAttempt(
                attempt,
                W1,
                new AttemptResult.Reduced(counters, part, job.currentStep().mapOutputsVersion()),
                new AttemptStatistics(millis, hotKey, records / 2)));
    }
}
