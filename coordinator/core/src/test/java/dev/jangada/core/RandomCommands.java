package dev.jangada.core;

import dev.jangada.api.Priority;
import dev.jangada.api.Resources;
import dev.jangada.core.access.Grant;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.InputNotice;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanOutline;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ReduceSizing;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.policy.Exclusion;
import dev.jangada.core.policy.NewLeader;
import dev.jangada.core.policy.Placement;
import dev.jangada.core.policy.Uploads;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.PoisonRecord;
import dev.jangada.core.report.TaskUsage;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.UndoneSteps;
import dev.jangada.core.state.Worker;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.core.summary.TimeUse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Generates random commands. Most are valid in the current state, some are stale, and some are never valid. */
final class RandomCommands {
    private static final int WORKERS = 4;
    private static final long FAR_FUTURE = Long.MAX_VALUE / 2;

    private final Random random;
    private final ClusterState state;
    private int tokens;
    private int incarnations;

    RandomCommands(Random random, ClusterState state) {
        this.random = random;
        this.state = state;
    }

    /** Makes an assignment name some of its worker's attempts, whether or not they may be preempted. */
    private Command preempting(Command placed) {
        Command.AssignAttempt assign = (Command.AssignAttempt) placed;
        List<AttemptId> victims = state.trusted(assign.worker()).stream()
                .flatMap(worker -> worker.liveById().stream())
                .filter(attempt -> random.nextBoolean())
                .map(Attempt::id)
                .toList();
        return new Command.AssignAttempt(
                assign.task(), assign.worker(), AssignmentReason.MAX_FREE_SLOTS, false, victims);
    }

    Command next() {
        int dice = random.nextInt(116);
        if (dice >= 110) {
            return dice < 112
                    ? new Command.SetPriority(anyJob(), Priority.values()[random.nextInt(Priority.values().length)])
                    : placed().map(this::preempting).orElseGet(this::nonsense);
        }
        if (dice >= 103) {
            return dice == 103 ? new Command.PauseJob(anyJob()) : resume().orElseGet(this::nonsense);
        }
        if (dice >= 100) {
            return ofOperator();
        }
        if (dice < 4) {
            return submit();
        }
        if (dice < 10) {
            return register();
        }
        if (dice < 13) {
            return ofLoss();
        }
        if (dice < 15) {
            return random.nextBoolean()
                    ? new Command.DrainWorker(anyWorker().worker())
                    : random.nextBoolean()
                            ? new Command.RetireWorker(anyWorker().worker())
                            : new Command.ForgetWorker(anyWorker());
        }
        if (dice < 16) {
            return random.nextBoolean()
                    ? new Command.CancelJob(anyJob(), "", "drawn", random.nextInt(4) == 0)
                    : retention();
        }
        if (dice < 17) {
            return switch (random.nextInt(5)) {
                case 0 -> new Command.RaiseFormat(random.nextInt(LogFormat.latest() + 2));
                case 1 -> new Command.BeginIncarnation("life" + random.nextInt(100));
                default -> new Command.BeginTerm("m" + random.nextInt(3), random.nextInt(1_000));
            };
        }
        if (dice < 20) {
            return speculativeAssignment().orElseGet(this::nonsense);
        }
        if (dice < 50) {
            return placed().orElseGet(this::nonsense);
        }
        return liveAttempt().map(this::ofAttempt).orElseGet(this::nonsense);
    }

    /** Returns a request to resume a suspended job, if there is one. */
    Optional<Command> resume() {
        return state.liveJobs().stream()
                .filter(job -> job.resume().suspension().isPresent()
                        && job.resume().pending().isEmpty())
                .findFirst()
                .map(job -> new Command.ResumeJob(
                        job.id(),
                        new ResumeRequest(
                                "r" + random.nextInt(9),
                                random.nextBoolean()
                                        ? List.of()
                                        : List.of(String.valueOf(random.nextInt(9))
                                                .repeat(64)),
                                Optional.of(random.nextInt(9)).filter(records -> records < 3),
                                Math.max(0, random.nextInt(7) - 3),
                                random.nextInt(4) == 0,
                                random.nextInt(6) == 0,
                                List.of(new JobSpec.Argument("script", "fixed")),
                                Blob.copyOf(new byte[random.nextInt(2)]))));
    }

    /** Returns an assignment that Placement would propose, if there is one. */
    Optional<Command> placed() {
        List<Placement.FreeCapacity> open = new ArrayList<>();
        for (Worker worker : state.workers()) {
            open.add(new Placement.FreeCapacity(worker.ref(), random.nextInt(3)));
        }
        List<Command.AssignAttempt> proposed = NewLeader.assign(state, open, Set.of(), 3, FAR_FUTURE, Exclusion.NONE);
        return proposed.isEmpty() ? Optional.empty() : Optional.of(proposed.get(random.nextInt(proposed.size())));
    }

    /** Returns a speculative assignment of a running task, usually to another worker. */
    private Optional<Command> speculativeAssignment() {
        return liveAttempt()
                .map(attempt -> new Command.AssignAttempt(
                        attempt.id().task(), anyWorker(), AssignmentReason.MAX_FREE_SLOTS, true));
    }

    /** Returns a live attempt, if there is one. */
    Optional<Attempt> liveAttempt() {
        List<Attempt> live = new ArrayList<>();
        state.workers().forEach(worker -> live.addAll(worker.liveById()));
        return live.isEmpty() ? Optional.empty() : Optional.of(live.get(random.nextInt(live.size())));
    }

    private Command submit() {
        String token = random.nextInt(5) == 0 ? "t" + random.nextInt(tokens + 1) : "t" + tokens++;
        Optional<JobSpec.Output> output = random.nextInt(4) == 0
                ? Optional.empty()
                : Optional.of(JobSpec.Output.files("/out/" + random.nextInt(20)));
        JobSpec.Options options = new JobSpec.Options(
                1 + random.nextInt(3),
                1 + random.nextInt(30),
                random.nextInt(4) > 0,
                600_000,
                random.nextInt(4) == 0 ? 1 + random.nextInt(3_000) : 0,
                0,
                random.nextInt(3) * 100L,
                new HoldPolicy(random.nextInt(2) * 500L, random.nextInt(3) * 1_000L));
        return new Command.SubmitJob(
                token,
                new JobSpec(
                        token,
                        JobSpec.Program.builtIn("drawn"),
                        List.of(),
                        List.of(),
                        List.of(),
                        output,
                        options,
                        Blob.EMPTY,
                        origin()));
    }

    /** Returns the report of a successful upload, if one is due. */
    Optional<Command> upload() {
        return state.workers().stream()
                .filter(Worker::isTrusted)
                .flatMap(worker -> Uploads.due(state, worker, 1, state.timeMillis()).stream())
                .findFirst()
                .map(output -> new Command.ReportUpload(output.id(), output.worker(), UploadResult.STORED, ""));
    }

    /** Most losses are suspicions, and jobs often give up the outputs of a suspected worker. */
    private Command ofLoss() {
        for (Worker worker : state.suspected()) {
            for (Job job : state.liveJobs()) {
                if (worker.neededOutputs() > 0 && random.nextBoolean()) {
                    return new Command.GiveUpOutputs(job.id(), worker.ref());
                }
            }
        }
        return random.nextInt(3) == 0
                ? new Command.FenceWorker(anyWorker(), WorkerLoss.silentFor(5_000))
                : new Command.SuspectWorker(anyWorker(), WorkerLoss.silentFor(5_000));
    }

    /** Returns most of the outputs that a worker holds or has given up. */
    private List<AttemptId> keptOutputs(Worker worker) {
        return state.liveJobs().stream()
                .flatMap(job -> Stream.of(
                        StepResult.recoverable(job.currentStep(), worker.ref()),
                        job.undone().map(UndoneSteps::unstoredOutputs).orElse(List.of()),
                        job.steps().stream()
                                .flatMap(step -> Stream.of(TaskKind.MAP, TaskKind.REDUCE)
                                        .flatMap(kind -> StepResult.outputs(step, kind).stream()))
                                .toList()))
                .flatMap(List::stream)
                .filter(output -> random.nextInt(8) > 0)
                .map(Attempt::id)
                .toList();
    }

    Command register() {
        WorkerId id = new WorkerId("w" + random.nextInt(WORKERS));
        Optional<Worker> known = state.worker(id);
        boolean same = known.isPresent() && random.nextInt(4) > 0;
        String incarnation = same ? known.get().incarnation() : "i" + (random.nextInt(3) == 0 ? 0 : incarnations++);
        // One worker is preemptible.
        WorkerProfile profile = new WorkerProfile(
                id + ":1",
                "machine",
                "/tmp",
                1 + random.nextInt(2),
                "test",
                id.value().equals("w1"),
                Resources.NONE);
        if (known.isPresent() && !same && random.nextBoolean()) {
            return new Command.RegisterWorker(
                    id, incarnation, profile, known.get().ref().epoch(), keptOutputs(known.get()));
        }
        return new Command.RegisterWorker(id, incarnation, same ? known.get().profile() : profile, 0, List.of());
    }

    private WorkerRef anyWorker() {
        WorkerId id = new WorkerId("w" + random.nextInt(WORKERS + 1));
        long epoch = state.worker(id).map(worker -> worker.ref().epoch()).orElse(1L);
        return new WorkerRef(id, random.nextInt(5) == 0 ? Math.max(1, epoch - 1) : epoch);
    }

    private JobId anyJob() {
        if (random.nextInt(4) == 0 && !state.jobs().isEmpty()) {
            return List.copyOf(state.jobs())
                    .get(random.nextInt(state.jobs().size()))
                    .id();
        }
        return new JobId("job-" + (1 + random.nextInt((int) state.jobsSubmitted() + 1)));
    }

    private Command nonsense() {
        List<TaskKind> kinds = List.of(TaskKind.values());
        TaskKind kind = kinds.get(random.nextInt(kinds.size()));
        AttemptId attempt = new TaskId(
                        new StepId(anyJob(), 1 + random.nextInt(4) / 2 * random.nextInt(4)), kind, random.nextInt(4))
                .attempt(random.nextInt(3));
        WorkerRef worker = anyWorker();
        AttemptId other = new TaskId(attempt.task().step(), TaskKind.MAP, random.nextInt(4)).attempt(random.nextInt(3));
        return switch (random.nextInt(8)) {
            case 0 -> new Command.AssignAttempt(attempt.task(), worker, AssignmentReason.MAX_FREE_SLOTS);
            case 1 -> new Command.StartAttempt(attempt, worker);
            case 2 -> new Command.CommitAttempt(attempt, worker, new AttemptResult.Done());
            case 3 -> new Command.FailAttempt(attempt, worker, failure());
            case 4 -> new Command.ReleaseAttempt(attempt, worker, new ReleaseReason.ByWorker("drawn"));
            case 5 ->
                random.nextInt(4) > 0
                        ? new Command.ExpireJob(anyJob())
                        : new Command.ReclaimDisk(anyJob(), worker.worker(), 1, random.nextBoolean());
            case 6 -> new Command.ReportOutputLost(attempt, worker, other, errorKind(), "drawn");
            default -> new Command.AddSplits(attempt, worker, random.nextInt(3), List.of(Blob.EMPTY));
        };
    }

    private Command ofAttempt(Attempt attempt) {
        int dice = random.nextInt(20);
        if (dice == 0) {
            return nonsense();
        }
        if (dice == 1) {
            return new Command.FailAttempt(attempt.id(), attempt.worker(), failure());
        }
        if (dice == 2) {
            return new Command.ReleaseAttempt(attempt.id(), attempt.worker(), new ReleaseReason.ByWorker("drawn"));
        }
        if (dice == 3) {
            return new Command.TimeOutAttempt(attempt.id(), attempt.worker(), 599_000 + random.nextInt(2_000), "log");
        }
        if (dice < 6) {
            return new Command.StartAttempt(attempt.id(), attempt.worker());
        }
        if (dice < 8 && attempt.id().task().kind() == TaskKind.REDUCE) {
            return lost(attempt);
        }
        if (dice == 8) {
            return resultLost(attempt);
        }
        if (dice == 9) {
            return new Command.RequestCommit(attempt.id(), attempt.worker());
        }
        return commit(attempt);
    }

    private Command lost(Attempt reader) {
        Step step = state.step(reader.id().task().step()).orElseThrow();
        Stage maps = step.stage(TaskKind.MAP).orElseThrow();
        if (maps.size() == 0) {
            return nonsense();
        }
        int map = random.nextInt(maps.size());
        int number = maps.task(map).map(Task::started).orElse(1) - 1 - random.nextInt(2);
        AttemptId lost = maps.id(map).attempt(Math.max(0, number));
        return new Command.ReportOutputLost(reader.id(), reader.worker(), lost, errorKind(), "drawn");
    }

    private Command resultLost(Attempt reader) {
        List<AttemptId> parts = new ArrayList<>();
        Step step = state.step(reader.id().task().step()).orElseThrow();
        step.job().results(step).forEach(result -> StepResult.parts(result).forEach(part -> parts.add(part.id())));
        step.spec().stored().forEach(result -> parts.add(new TaskId(result, TaskKind.MAP, 0).attempt(0)));
        return parts.isEmpty()
                ? nonsense()
                : new Command.ReportOutputLost(
                        reader.id(), reader.worker(), parts.get(random.nextInt(parts.size())), errorKind(), "drawn");
    }

    private FetchErrorKind errorKind() {
        List<FetchErrorKind> errorKinds = List.of(FetchErrorKind.values());
        return errorKinds.get(random.nextInt(errorKinds.size()));
    }

    private Failure failure() {
        List<Failure.Kind> kinds = List.of(Failure.Kind.values());
        Failure.Kind kind = kinds.get(random.nextInt(kinds.size()));
        boolean permanent = kind == Failure.Kind.PERMANENT && random.nextInt(4) > 0;
        Optional<PoisonRecord> record =
                random.nextInt(3) == 0 ? Optional.empty() : Optional.of(new PoisonRecord(random.nextInt(2), "drawn"));
        return new Failure(permanent ? Failure.Kind.ENVIRONMENT : kind, "drawn", "log", record);
    }

    /** Returns the next command on the way to the commit of {@code attempt}. A PLAN attempt adds its splits first. */
    Command commit(Attempt attempt) {
        AttemptId id = attempt.id();
        Step step = state.step(id.task().step()).orElseThrow();
        if (id.task().kind() == TaskKind.PLAN && step.splits().size() < 4 && random.nextInt(3) > 0) {
            Blob[] splits = new Blob[1 + random.nextInt(2)];
            Arrays.fill(splits, Blob.copyOf(new byte[] {1, 2, 3}));
            int first = Math.max(0, step.splits().size() - random.nextInt(2));
            return new Command.AddSplits(id, attempt.worker(), first, List.of(splits));
        }
        return new Command.CommitAttempt(
                id,
                attempt.worker(),
                result(step, id),
                new AttemptStatistics(
                        random.nextInt(200) - 50,
                        "k".repeat(60 * random.nextInt(3)),
                        random.nextInt(9) - 1,
                        new TaskUsage(id.number(), id.task().index(), 3, -1)),
                List.of(new SlowLine("Job.java:" + id.task().index(), 100L * id.number() - 50)));
    }

    private AttemptResult result(Step step, AttemptId id) {
        int index = id.task().index();
        boolean goesOn = step.next().isPresent();
        boolean mapOnly = !goesOn
                && step.plan()
                        .filter(plan -> plan.reduces() == 0 && plan.publishes())
                        .isPresent();
        return switch (id.task().kind()) {
            case PLAN -> new AttemptResult.Planned(plan(step), next(step), CounterSet.EMPTY);
            case MAP ->
                new AttemptResult.Mapped(
                        counters(),
                        5,
                        mapOnly ? Optional.of(part("part-m-%05d", index)) : Optional.empty(),
                        size(),
                        1 + id.number() / 2);
            case REDUCE ->
                goesOn || (step.plan().filter(PlanSummary::isTentative).isPresent() && random.nextBoolean())
                        ? new AttemptResult.Intermediate(counters(), 5, step.mapOutputsVersion(), size())
                        : new AttemptResult.Reduced(counters(), part("part-r-%05d", index), step.mapOutputsVersion());
            case CHECK ->
                new AttemptResult.Checked(
                        Blob.copyOf(new byte[] {5}),
                        Blob.EMPTY,
                        random.nextBoolean()
                                ? List.of()
                                : List.of(new AttemptResult.Checked.Change(
                                        1 + random.nextInt(3),
                                        random.nextBoolean(),
                                        random.nextInt(4) == 0,
                                        "it has changed")),
                        List.of(),
                        InputNotice.NONE,
                        random.nextInt(3) == 0
                                ? Optional.of(new AttemptResult.Checked.Successor(next(step)))
                                : Optional.empty(),
                        "");
            case PUBLISH -> new AttemptResult.Done();
            case ABORT ->
                random.nextInt(4) == 0 ? new AttemptResult.Done() : new AttemptResult.Cleaned(random.nextBoolean());
        };
    }

    private PlanSummary plan(Step step) {
        PlanSummary plan = new PlanSummary(
                        step.splits().size(),
                        random.nextInt(4),
                        random.nextInt(3) > 0,
                        step.job().spec().output().isPresent(),
                        Blob.EMPTY,
                        1,
                        1)
                .withOutline(new PlanOutline(
                        step.id().number() % 3, List.of(1, -1, 9), Blob.copyOf(new byte[] {1}), Blob.copyOf(new byte[] {
                            2
                        })));
        if (plan.reduces() == 0 || random.nextBoolean()) {
            return plan;
        }
        List<StepId> merged = step.spec().reads();
        return plan.reduces() == 1 && plan.maps() == 0 && step.id().isFirst()
                ? plan.adapting(Optional.empty(), true)
                : plan.adapting(Optional.of(new ReduceSizing(3, merged, random.nextInt(3), 0)), false);
    }

    private ShuffleSize size() {
        long bytes = random.nextInt(12 << 20);
        return new ShuffleSize(bytes, new TreeMap<>(Map.of(random.nextInt(4), bytes)));
    }

    /** Two plans in five have a next step and keep some of the results that they may read. */
    private Optional<NextStep> next(Step step) {
        if (random.nextInt(5) > 1) {
            return Optional.empty();
        }
        List<StepId> keeps = new ArrayList<>(step.spec().reads());
        keeps.addAll(step.spec().stored());
        keeps.removeIf(id -> random.nextBoolean());
        return Optional.of(new NextStep(Blob.copyOf(new byte[] {7}), keeps));
    }

    private static PartMetadata part(String form, int index) {
        return new PartMetadata(String.format(Locale.ROOT, form, index), 1, 1, 1);
    }

    private CounterSet counters() {
        TreeMap<String, Long> values = new TreeMap<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            values.put("c" + random.nextInt(4), (long) random.nextInt(100));
        }
        return new CounterSet(values);
    }

    private Command ofOperator() {
        if (random.nextInt(4) == 0) {
            return new Command.Revoke("user/u" + random.nextInt(3), random.nextInt(9) - 1);
        } else if (random.nextInt(4) == 0) {
            Grant grant = new Grant("u" + random.nextInt(3), Grant.Right.READ, random.nextBoolean() ? "/in" : "in");
            return new Command.ChangeAccess("operator", grant, random.nextBoolean());
        }
        List<EventKind> kinds = List.of(EventKind.values());
        return random.nextBoolean()
                ? new Command.ResumeWorker(anyWorker().worker())
                : new Command.RecordEvent(problem(kinds.get(random.nextInt(kinds.size())), "job/" + anyJob()));
    }

    private Observation problem(EventKind kind, String subject) {
        return random.nextBoolean()
                ? new Observation.ProblemEnded(kind, subject)
                : new Observation.ProblemBegan(kind, subject, "drawn");
    }

    private JobOrigin origin() {
        return random.nextInt(4) == 0
                ? JobOrigin.NONE
                : new JobOrigin("u" + random.nextInt(3), new TreeMap<>(Map.of("team", "t" + random.nextInt(2))));
    }

    private Command retention() {
        return switch (random.nextInt(3)) {
            case 0 -> new Command.ForgetJob(anyJob());
            case 1 -> new Command.SummarizeJob(anyJob(), Optional.of(new TimeUse(1, 2, 3, 4, 5, 6, 7, 8)));
            default -> new Command.RecordTime(random.nextInt(2_000_000) - 1_000, random.nextInt(100_000));
        };
    }
}
