package dev.jangada.simulator;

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
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.progress.Checkpoints;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterImage;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Invariants;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.Worker;
import dev.jangada.simulator.check.SimCheck;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A model of a job with two steps, on two workers with one slot each. The first step has two maps, whose outputs are
 * its result. The only map of the second step reads both. The real core decides every command.
 *
 * <p>The possible actions are:
 *
 * <ul>
 *   <li>The leader assigns the first ready task to an idle worker.
 *   <li>An attempt commits, if the files that it reads can be reached. Its worker may have failed since it finished.
 *   <li>A worker stores a needed output.
 *   <li>A worker pauses, crashes, loses its disk or disappears for good.
 *   <li>The leader suspects that worker, gives up its outputs, or fences it.
 *   <li>The worker returns at any of these points, with the outputs that it still has.
 * </ul>
 *
 * <p>No reader reports a missing file. If the core counts on one, the job cannot end, and the checker reports that.
 */
record TwoStepModel(ClusterImage image, List<Host> hosts, int faults) implements Model {
    private static final JobId JOB = new JobId("job-1");
    private static final CounterSet ONE_TASK = new CounterSet(new TreeMap<>(Map.of("tasks", 1L)));
    private static final EntryPosition NOW = new EntryPosition(1, 1, 1, LogFormat.latest());
    private static final WorkerLoss SILENT = WorkerLoss.silentFor(5_000);

    enum Condition {
        UP,
        PAUSED,
        CRASHED,
        WIPED,
        GONE
    }

    /**
     * The machine of a worker.
     *
     * @param process the number of its latest process
     * @param files the outputs on its disk, sorted
     */
    record Host(Condition condition, int process, List<AttemptId> files) {
        boolean hasDisk() {
            return condition != Condition.WIPED && condition != Condition.GONE;
        }
    }

    /** Returns the state in which both workers are registered and the job is submitted. */
    static TwoStepModel begin(int faults) {
        JobSpec spec = new JobSpec(
                "job",
                JobSpec.Program.builtIn("d"),
                List.of(),
                List.of(),
                List.of(new JobSpec.Input("/in", "in")),
                Optional.of(JobSpec.Output.files("/out")),
                new JobSpec.Options(2, 100));
        Host up = new Host(Condition.UP, 0, List.of());
        return new TwoStepModel(new ClusterState().image(), List.of(up, up), faults)
                .after(new Command.BeginTerm("m", 0))
                .after(registration(0, up, 0))
                .after(registration(1, up, 0))
                .after(new Command.SubmitJob("t", spec));
    }

    private static Command registration(int number, Host host, long keptEpoch) {
        WorkerProfile profile = new WorkerProfile("a" + number, "host" + number, "/d", 1, "1", false, Resources.NONE);
        return new Command.RegisterWorker(
                new WorkerId("w" + number), "p" + number + "-" + host.process(), profile, keptEpoch, host.files());
    }

    @Override
    public JobState jobState() {
        return image.jobs().get(0).state();
    }

    @Override
    public List<TwoStepModel> next() {
        List<TwoStepModel> next = new ArrayList<>();
        ClusterState state = ClusterState.of(image);
        Job job = state.job(JOB).orElseThrow();
        if (job.isEnded()) {
            SimCheck.SUCCESS_IS_COMPLETE.require(
                    job.state() == JobState.SUCCEEDED && job.counters().values().equals(Map.of("tasks", 3L)),
                    "the job is " + job.state() + " with " + job.counters());
            return next;
        }
        for (Worker worker : state.workers()) {
            assign(state, job, worker, next);
            worker.liveById().forEach(attempt -> commit(job, attempt, next));
            if (host(worker.ref()).condition() == Condition.UP) {
                upload(worker, next);
                fail(worker, next);
            } else {
                recover(worker, next);
            }
        }
        return next;
    }

    private void assign(ClusterState state, Job job, Worker worker, List<TwoStepModel> next) {
        for (Stage stage : job.stages()) {
            int index = stage.nextReady(0);
            if (index >= 0 && worker.isTrusted() && worker.live().isEmpty() && state.isAssignable(job, stage.kind())) {
                next.add(after(
                        new Command.AssignAttempt(stage.id(index), worker.ref(), AssignmentReason.MAX_FREE_SLOTS)));
            }
        }
    }

    private void commit(Job job, Attempt attempt, List<TwoStepModel> next) {
        AttemptId id = attempt.id();
        WorkerRef worker = attempt.worker();
        boolean isFirstStep = job.position() == 1;
        if (id.task().kind() == TaskKind.PLAN) {
            int maps = isFirstStep ? 2 : 1;
            Optional<NextStep> following =
                    isFirstStep ? Optional.of(new NextStep(Blob.copyOf(new byte[1]), List.of())) : Optional.empty();
            PlanSummary plan = new PlanSummary(maps, 0, true, true, Blob.EMPTY, 1, 1);
            next.add(after(new Command.AddSplits(id, worker, 0, Collections.nCopies(maps, Blob.EMPTY)))
                    .after(new Command.CommitAttempt(
                            id, worker, new AttemptResult.Planned(plan, following, CounterSet.EMPTY))));
        } else if (id.task().kind() != TaskKind.MAP) {
            next.add(after(new Command.CommitAttempt(id, worker, new AttemptResult.Done())));
        } else if (isFirstStep) {
            Host host = host(worker);
            List<AttemptId> files = Stream.concat(host.files().stream(), Stream.of(id))
                    .filter(file -> host.hasDisk())
                    .sorted()
                    .toList();
            next.add(with(worker, new Host(host.condition(), host.process(), files), faults)
                    .after(new Command.CommitAttempt(id, worker, mapped(Optional.empty()))));
        } else if (inputs(job).allMatch(this::isReadable)) {
            PartMetadata part = new PartMetadata("part-m-00000", 1, 1, 0);
            next.add(after(new Command.CommitAttempt(id, worker, mapped(Optional.of(part)))));
        }
    }

    private static AttemptResult mapped(Optional<PartMetadata> part) {
        return new AttemptResult.Mapped(ONE_TASK, part.isPresent() ? 0 : 1, part, ShuffleSize.NONE, 0);
    }

    private static Stream<Attempt> inputs(Job job) {
        return job.results(job.currentStep()).stream().flatMap(step -> StepResult.parts(step).stream());
    }

    private boolean isReadable(Attempt output) {
        Host host = host(output.worker());
        return output.isStored()
                || (host.condition() == Condition.UP && host.files().contains(output.id()));
    }

    private void upload(Worker worker, List<TwoStepModel> next) {
        worker.stepsWithOutputs().stream()
                .flatMap(step -> worker.outputs(step, TaskKind.MAP).stream())
                .filter(this::isReadable)
                .forEach(output ->
                        next.add(after(new Command.ReportUpload(output.id(), worker.ref(), UploadResult.STORED, ""))));
    }

    private void fail(Worker worker, List<TwoStepModel> next) {
        Host host = host(worker.ref());
        boolean isLast = hosts.stream().anyMatch(other -> other.condition() == Condition.GONE);
        for (Condition to : Condition.values()) {
            if (faults > 0 && to != Condition.UP && !(to == Condition.GONE && isLast)) {
                boolean keepsFiles = to == Condition.PAUSED || to == Condition.CRASHED;
                Host failed = new Host(to, host.process(), keepsFiles ? host.files() : List.of());
                next.add(with(worker.ref(), failed, faults - 1));
            }
        }
    }

    private void recover(Worker worker, List<TwoStepModel> next) {
        WorkerRef ref = worker.ref();
        if (worker.isTrusted()) {
            next.add(after(new Command.SuspectWorker(ref, SILENT)));
        } else if (worker.isSuspected()) {
            next.add(after(new Command.FenceWorker(ref, SILENT)));
            if (worker.neededOutputs() > 0) {
                next.add(after(new Command.GiveUpOutputs(JOB, ref)));
            }
        }
        Host host = host(ref);
        if (host.condition() != Condition.GONE) {
            int process = host.process() + (host.condition() == Condition.PAUSED ? 0 : 1);
            Host back = new Host(Condition.UP, process, host.files());
            TwoStepModel returned = with(ref, back, faults)
                    .after(registration(ModelState.number(ref.worker()), back, host.hasDisk() ? ref.epoch() : 0));
            boolean keepsEpoch = returned.image.workers().stream()
                    .anyMatch(known -> known.ref().equals(ref));
            // A worker deletes the files of an epoch that has ended.
            next.add(keepsEpoch ? returned : returned.with(ref, new Host(Condition.UP, process, List.of()), faults));
        }
    }

    private Host host(WorkerRef worker) {
        return hosts.get(ModelState.number(worker.worker()));
    }

    private TwoStepModel with(WorkerRef worker, Host host, int faultsLeft) {
        List<Host> changed = new ArrayList<>(hosts);
        changed.set(ModelState.number(worker.worker()), host);
        return new TwoStepModel(image, List.copyOf(changed), faultsLeft);
    }

    /** Applies a command that the core must accept. Only the loss of an unstored input may roll the job back. */
    private TwoStepModel after(Command command) {
        ClusterState state = ClusterState.of(image);
        boolean isInputAway = state.job(JOB).stream()
                .flatMap(TwoStepModel::inputs)
                .anyMatch(input -> !isReadable(input)
                        || (!input.isStored() && state.trusted(input.worker()).isEmpty()));
        Decision decision = new Coordinator(state).apply(NOW, command);
        Invariants.check(state);
        if (decision.reply() instanceof Reply.Refused) {
            throw new IllegalStateException(command + " got " + decision.reply());
        }
        SimCheck.FINISHED_WORK_IS_KEPT.require(
                isInputAway || decision.events().stream().noneMatch(Event.StepsUndone.class::isInstance),
                command + " rolled back a job whose inputs were all there");
        return new TwoStepModel(state.image(), hosts, faults);
    }

    /** Leaves out histories, causes, the attempts that are over for good, and the numbers of steps and processes. */
    @Override
    public byte[] canonicalForm() {
        ClusterImage.JobImage job = image.jobs().get(0);
        Checkpoints checkpoints = job.checkpoints();
        StringBuilder form = new StringBuilder()
                .append(List.of(
                        faults, job.state(), job.taken().counted(), job.taken().counters()))
                .append(List.of(checkpoints.latest().isPresent(), checkpoints.rollbacks()));
        job.steps().forEach(step -> describe(step, form));
        job.stages().forEach(stage -> describe(StepId.first(JOB), stage, form));
        job.undone().ifPresent(undone -> undone.steps().forEach(step -> describe(step, form.append("undone"))));
        image.workers()
                .forEach(worker ->
                        form.append(List.of(worker.state(), host(worker.ref()).condition())));
        return form.toString().getBytes(StandardCharsets.UTF_8);
    }

    private void describe(ClusterImage.StepImage step, StringBuilder form) {
        form.append(List.of(
                step.state(), step.spec().reads().size(), step.spec().stored().size()));
        step.stages().forEach(stage -> describe(step.spec().id(), stage, form));
    }

    private void describe(StepId step, ClusterImage.StageImage stage, StringBuilder form) {
        form.append(stage.kind()).append(stage.states());
        for (ClusterImage.TaskImage task : stage.tasks()) {
            for (ClusterImage.AttemptImage attempt : task.attempts()) {
                AttemptId id = new TaskId(step, stage.kind(), task.index()).attempt(attempt.number());
                boolean hasOutput = attempt.outputBytes() > 0;
                if (attempt.state().isLive() || hasOutput) {
                    form.append(List.of(
                            task.index(),
                            attempt.state(),
                            attempt.worker().worker(),
                            attempt.isStored(),
                            host(attempt.worker()).files().contains(id)));
                }
            }
        }
    }
}
