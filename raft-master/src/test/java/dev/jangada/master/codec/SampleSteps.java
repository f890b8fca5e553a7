package dev.jangada.master.codec;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.spec.JobSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds the command sequences that take jobs through several steps. */
public final class SampleSteps {
    private static final WorkerRef W1 = new WorkerRef(SampleCommands.WORKER, 1);
    private static final WorkerRef W2 = new WorkerRef(new WorkerId("w2"), 1);

    private final List<Command> commands = new ArrayList<>();

    private SampleSteps() {}

    /**
     * Returns the commands for three jobs. One is in its third step after a rollback, one was cancelled in its second
     * step, and one has rolled back to its checkpoint.
     */
    public static List<Command> story() {
        SampleSteps story = new SampleSteps();
        story.commands.add(new Command.BeginTerm("m1", 0));
        story.commands.add(new Command.BeginIncarnation("recorded"));
        story.commands.add(new Command.RegisterWorker(W1.worker(), "a", SampleCommands.profile(), 0, List.of()));
        story.commands.add(new Command.RegisterWorker(W2.worker(), "b", SampleCommands.profile(), 0, List.of()));
        JobId job = new JobId("job-1");
        story.submit(job);
        story.plan(StepId.first(job), 1, 2, next(2));
        story.commit(
                StepId.first(job),
                TaskKind.MAP,
                0,
                W1,
                new AttemptResult.Mapped(counters(3), 7, Optional.empty(), ShuffleSize.NONE, -5));
        story.commit(
                StepId.first(job),
                TaskKind.REDUCE,
                0,
                W1,
                new AttemptResult.Intermediate(counters(2), 8, 1, ShuffleSize.NONE));
        story.commit(
                StepId.first(job),
                TaskKind.REDUCE,
                1,
                W2,
                new AttemptResult.Intermediate(counters(1), 9, 1, ShuffleSize.NONE));
        story.plan(StepId.parse("job-1-2"), 0, 1, next(3, StepId.first(job)));
        story.commands.add(new Command.FenceWorker(W2, WorkerLoss.silentFor(5_000)));
        story.step(StepId.parse("job-1-3"), next(2));
        story.step(StepId.parse("job-1-4"), next(3, StepId.parse("job-1-3")));
        story.plan(StepId.parse("job-1-5"), 0, 1, Optional.empty());
        story.fail(StepId.parse("job-1-5"));
        story.commands.addAll(inSecondStep(new JobId("job-2")));
        story.commands.add(new Command.CancelJob(new JobId("job-2"), "not wanted"));
        story.withCheckpoint(new JobId("job-3"));
        story.commands.addAll(List.of(
                new Command.SubmitJob("of ana", SampleCommands.spec("owned").with(SampleCommands.ORIGIN)),
                new Command.RegisterWorker(W2.worker(), "b", SampleCommands.profile(), 0, List.of()),
                new Command.DrainWorker(W2.worker()),
                new Command.ResumeWorker(W2.worker()),
                new Command.DrainWorker(W2.worker()),
                new Command.RetireWorker(W2.worker()),
                new Command.Revoke("user/ana", 1_700_000_000_000L)));
        return story.commands;
    }

    /** Returns the commands that run {@code job} up to its second step on worker w1. It must be the next job id. */
    public static List<Command> inSecondStep(JobId job) {
        SampleSteps steps = new SampleSteps();
        steps.submit(job);
        steps.step(StepId.first(job), next(2));
        steps.plan(StepId.parse(job + "-2"), 1, 1, next(3, StepId.first(job)));
        return steps.commands;
    }

    private void withCheckpoint(JobId job) {
        submit(job, 1);
        step(StepId.first(job), next(2));
        AttemptId first = new TaskId(job, TaskKind.REDUCE, 0).attempt(0);
        commands.add(new Command.ReportUpload(first, W1, UploadResult.STORED, ""));
        step(StepId.parse(job + "-2"), next(3, StepId.first(job)));
        AttemptId second = new TaskId(StepId.parse(job + "-2"), TaskKind.REDUCE, 0).attempt(0);
        commands.add(new Command.ReportUpload(second, W1, UploadResult.REFUSED, "no rights"));
        TaskId reader = new TaskId(StepId.parse(job + "-3"), TaskKind.PLAN, 0);
        commands.add(new Command.AssignAttempt(reader, W1, AssignmentReason.MAX_FREE_SLOTS));
        commands.add(new Command.ReportOutputLost(reader.attempt(0), W1, second, FetchErrorKind.MISSING, "not there"));
    }

    private void submit(JobId job) {
        submit(job, 0);
    }

    private void submit(JobId job, long checkpointMillis) {
        JobSpec spec = SampleCommands.spec("steps");
        commands.add(new Command.SubmitJob(
                "token of " + job,
                new JobSpec(
                        spec.name(),
                        spec.program(),
                        spec.artifacts(),
                        spec.arguments(),
                        spec.inputs(),
                        Optional.of(JobSpec.Output.files("/data/" + job)),
                        spec.options().withCheckpointMillis(checkpointMillis))));
    }

    /** Runs a step with one reduce task on the first worker. */
    private void step(StepId step, Optional<NextStep> next) {
        plan(step, 0, 1, next);
        commit(step, TaskKind.REDUCE, 0, W1, new AttemptResult.Intermediate(counters(5), 8, 0, ShuffleSize.NONE));
    }

    private void fail(StepId step) {
        TaskId reduce = new TaskId(step, TaskKind.REDUCE, 0);
        commands.add(new Command.AssignAttempt(reduce, W1, AssignmentReason.MAX_FREE_SLOTS));
        commands.add(new Command.FailAttempt(
                reduce.attempt(0), W1, new Failure(Failure.Kind.USER_CODE, "no number", "last words")));
    }

    private void plan(StepId step, int maps, int reduces, Optional<NextStep> next) {
        AttemptId plan = new TaskId(step, TaskKind.PLAN, 0).attempt(0);
        commands.add(new Command.AssignAttempt(plan.task(), W1, AssignmentReason.MAX_FREE_SLOTS));
        commands.add(new Command.AddSplits(plan, W1, 0, Collections.nCopies(maps, Blob.copyOf(new byte[] {1}))));
        PlanSummary summary = new PlanSummary(maps, reduces, true, true, Blob.EMPTY, 1, 1)
                .withLabel(Optional.of(new StepLabel("count (Visits.java:18)", Optional.of(5), 0, 0)));
        commands.add(new Command.CommitAttempt(plan, W1, new AttemptResult.Planned(summary, next, CounterSet.EMPTY)));
    }

    private void commit(StepId step, TaskKind kind, int index, WorkerRef by, AttemptResult result) {
        TaskId task = new TaskId(step, kind, index);
        commands.add(new Command.AssignAttempt(task, by, AssignmentReason.MAX_FREE_SLOTS));
        commands.add(new Command.CommitAttempt(task.attempt(0), by, result, SampleCommands.STATISTICS));
    }

    private static Optional<NextStep> next(int from, StepId... keeps) {
        return Optional.of(new NextStep(Blob.copyOf(new byte[] {(byte) from}), List.of(keeps)));
    }

    private static CounterSet counters(long groups) {
        return new CounterSet(new TreeMap<>(Map.of("groups", groups)));
    }
}
