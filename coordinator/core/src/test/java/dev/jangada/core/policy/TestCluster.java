package dev.jangada.core.policy;

import dev.jangada.api.Priority;
import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A small cluster for policy tests. Every command must be accepted. */
final class TestCluster {
    private final Coordinator coordinator = new Coordinator(new ClusterState());
    private JobOrigin origin = JobOrigin.NONE;
    private List<Resources> needs = List.of();
    private boolean isDeterministic = true;
    private boolean publishes;
    private long index;
    private long millis = 1_000;

    ClusterState state() {
        return coordinator.state();
    }

    void at(long time) {
        millis = time;
    }

    void apply(Command command) {
        Reply reply = coordinator
                .apply(new EntryPosition(1, ++index, millis, LogFormat.latest()), command)
                .reply();
        if (reply instanceof Reply.Refused) {
            throw new AssertionError(command + ": " + reply);
        }
    }

    WorkerRef worker(String id) {
        return worker(id, 2, Resources.NONE);
    }

    WorkerRef worker(String id, int slots, Resources resources) {
        WorkerProfile profile = new WorkerProfile(id + ":1", "machine", "/tmp", slots, "test", false, resources);
        apply(new Command.RegisterWorker(new WorkerId(id), id, profile, 0, List.of()));
        return state().worker(new WorkerId(id)).orElseThrow().ref();
    }

    /** Registers a new process of a worker, which continues its epoch. */
    void restart(WorkerRef worker) {
        Worker old = state().worker(worker.worker()).orElseThrow();
        apply(new Command.RegisterWorker(old.id(), old.incarnation() + "+", old.profile(), worker.epoch(), List.of()));
    }

    JobId submit() {
        return submit(JobSpec.Options.DEFAULT);
    }

    JobId submit(JobSpec.Options options) {
        JobId job = state().nextJobId();
        Optional<JobSpec.Output> output = Optional.of(JobSpec.Output.files("/out/" + job));
        JobSpec spec = new JobSpec(
                "count",
                JobSpec.Program.builtIn("x"),
                List.of(),
                List.of(),
                List.of(),
                output,
                options,
                Blob.EMPTY,
                origin);
        apply(new Command.SubmitJob(job.value(), spec));
        return job;
    }

    /** Submits a job and plans it on {@code worker}. */
    JobId planned(WorkerRef worker, int maps, int reduces) {
        return planned(worker, maps, reduces, JobSpec.Options.DEFAULT);
    }

    JobId planned(WorkerRef worker, int maps, int reduces, JobSpec.Options options) {
        return planned(worker, Collections.nCopies(maps, Blob.EMPTY), reduces, options);
    }

    JobId planned(WorkerRef worker, List<Blob> splits, int reduces, JobSpec.Options options) {
        JobId job = submit(options);
        AttemptId plan = new TaskId(job, TaskKind.PLAN, 0).attempt(0);
        assign(plan.task(), worker);
        apply(new Command.AddSplits(plan, worker, 0, splits));
        PlanSummary summary =
                new PlanSummary(splits.size(), reduces, isDeterministic, publishes, Blob.EMPTY, 1, 1).withNeeds(needs);
        apply(new Command.CommitAttempt(
                plan, worker, new AttemptResult.Planned(summary, Optional.empty(), CounterSet.EMPTY)));
        return job;
    }

    /** Plans {@code step} as a map-only step whose result the next step reads. */
    void planWithNextStep(StepId step, WorkerRef worker, int maps) {
        planWithNextStep(step, worker, Collections.nCopies(maps, Blob.EMPTY));
    }

    void planWithNextStep(StepId step, WorkerRef worker, List<Blob> splits) {
        AttemptId plan = run(new TaskId(step, TaskKind.PLAN, 0), worker);
        apply(new Command.AddSplits(plan, worker, 0, splits));
        PlanSummary summary = new PlanSummary(splits.size(), 0, true, true, Blob.EMPTY, 1, 1);
        NextStep next = new NextStep(Blob.EMPTY, List.of());
        apply(new Command.CommitAttempt(
                plan, worker, new AttemptResult.Planned(summary, Optional.of(next), CounterSet.EMPTY)));
    }

    void assign(TaskId task, WorkerRef worker) {
        apply(new Command.AssignAttempt(task, worker, AssignmentReason.MAX_FREE_SLOTS));
    }

    /** Assigns a task's next attempt, and starts it. */
    AttemptId run(TaskId task, WorkerRef worker) {
        AttemptId attempt = task.attempt(state().task(task).map(Task::started).orElse(0));
        assign(task, worker);
        apply(new Command.StartAttempt(attempt, worker));
        return attempt;
    }

    void commitMap(AttemptId attempt, WorkerRef worker) {
        apply(new Command.CommitAttempt(
                attempt, worker, new AttemptResult.Mapped(CounterSet.EMPTY, 1, Optional.empty(), ShuffleSize.NONE, 0)));
    }

    void fail(AttemptId attempt, WorkerRef worker) {
        apply(new Command.FailAttempt(attempt, worker, new Failure(Failure.Kind.USER_CODE, "broken", "")));
    }

    void fail(AttemptId attempt, WorkerRef worker, Failure.Kind kind) {
        apply(new Command.FailAttempt(attempt, worker, new Failure(kind, "no route to the storage", "")));
    }

    /** Sets what the client of later jobs has found out about their paths. */
    void submitWith(JobOrigin.Paths paths) {
        origin = new JobOrigin("", new TreeMap<>(), "", false, 0, Priority.NORMAL, paths);
    }

    /** Submits a job with code, for a user whom a certificate names. */
    JobId submitCode(String user, boolean isOperator) {
        JobId job = state().nextJobId();
        JobSpec spec = new JobSpec(
                "own",
                new JobSpec.Program.UserClass("Own"),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                JobSpec.Options.DEFAULT,
                Blob.EMPTY,
                new JobOrigin(
                        user,
                        new TreeMap<>(),
                        user + "@blue",
                        isOperator,
                        0,
                        Priority.NORMAL,
                        JobOrigin.Paths.UNKNOWN));
        apply(new Command.SubmitJob(job.value(), spec));
        return job;
    }

    /** Sets the needs of the map tasks of later jobs. */
    void planWith(Resources ofMaps) {
        needs = List.of(ofMaps);
    }

    /** Makes the maps of later jobs nondeterministic. */
    void planRandomMaps() {
        isDeterministic = false;
    }

    /** Lets later jobs publish their output, without which they cannot store outputs. */
    void planToPublish() {
        publishes = true;
    }

    void submitAs(String submitter) {
        origin = new JobOrigin(submitter, new TreeMap<>());
    }
}
