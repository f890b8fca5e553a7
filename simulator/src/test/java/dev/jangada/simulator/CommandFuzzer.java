package dev.jangada.simulator;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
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
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.LogEntryCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.protocol.v1.SavedState;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Applies a seeded sequence of random commands to the core and checks each decision with {@link CommandRules}.
 *
 * <p>Most commands are sensible, so that jobs advance. The rest are commands that no policy proposes, such as a
 * speculative attempt on the same worker, and the core must refuse them. A second replica applies the same commands
 * through the codecs and occasional snapshots, and must stay equal.
 */
final class CommandFuzzer {
    private static final int COMMANDS = 150;
    private static final int WORKERS = 3;
    private static final int JOBS = 2;
    private static final long BEGAN = 1_000_000;

    private final SplittableRandom random;
    private final Coordinator core = new Coordinator(new ClusterState());
    private final AppliedCore replica = new AppliedCore(Simulation.CLUSTER, LogFormat.latest());
    private final boolean hasSteps;
    private long term = 1;
    private long index;
    private long time = BEGAN;

    private CommandFuzzer(long seed) {
        this.random = new SplittableRandom(seed);
        this.hasSteps = seed % 3 == 0;
    }

    /** Runs one seed and returns the first violation, if any. */
    static Optional<Violation> run(long seed) {
        try {
            new CommandFuzzer(seed).run();
            if (seed == 20) { // Only once, because it is not random. Late, because most bugs are caught more cheaply.
                QuotaProbe.run();
            }
            return Optional.empty();
        } catch (Violation e) {
            return Optional.of(e);
        } catch (RuntimeException e) {
            return Optional.of(new Violation(SimCheck.NO_CRASH, e.toString(), e));
        }
    }

    private void run() {
        apply(new Command.BeginTerm("m0", 0));
        for (int i = 0; i < WORKERS; i++) {
            apply(register(i, 0));
        }
        for (int i = 0; i < COMMANDS; i++) {
            int dice = random.nextInt(100);
            if (dice < 50) {
                randomAssignment();
            } else if (dice < 85) {
                randomAttemptCommand();
            } else if (dice < 93) {
                randomWorkerCommand();
            } else {
                randomClientCommand();
            }
        }
        revoke();
        stopPublishers();
        forgetWorkers();
    }

    /** Ends all jobs by force. Then cancels a new job while it publishes, and gives its cleanup a random outcome. */
    private void stopPublishers() {
        forceAll();
        apply(register(WORKERS, 0));
        WorkerRef worker = ref(new WorkerId("w" + WORKERS));
        JobId job = core.state().nextJobId();
        apply(submit(JOBS, false));
        AttemptId plan = new TaskId(job, TaskKind.PLAN, 0).attempt(0);
        apply(new Command.AssignAttempt(plan.task(), worker, AssignmentReason.MAX_FREE_SLOTS));
        PlanSummary nothing = new PlanSummary(0, 0, true, true, Blob.EMPTY, 0, 0);
        apply(new Command.CommitAttempt(
                plan, worker, new AttemptResult.Planned(nothing, Optional.empty(), CounterSet.EMPTY)));
        if (random.nextInt(4) > 0) {
            apply(new Command.AssignAttempt(
                    new TaskId(job, TaskKind.PUBLISH, 0), worker, AssignmentReason.MAX_FREE_SLOTS));
        }
        apply(new Command.CancelJob(job, "fuzzed"));
        AttemptId abort = new TaskId(job, TaskKind.ABORT, 0).attempt(0);
        apply(new Command.AssignAttempt(abort.task(), worker, AssignmentReason.MAX_FREE_SLOTS));
        apply(anyOf(
                new Command.CommitAttempt(abort, worker, new AttemptResult.Cleaned(true)),
                new Command.CommitAttempt(abort, worker, new AttemptResult.Cleaned(false)),
                new Command.CommitAttempt(abort, worker, new AttemptResult.Done()),
                new Command.FailAttempt(abort, worker, new Failure(Failure.Kind.PERMANENT, "m", "l")),
                new Command.TimeOutAttempt(abort, worker, 1_000, "")));
        forceAll();
    }

    private void forceAll() {
        List.copyOf(core.state().liveJobs()).forEach(job -> apply(new Command.CancelJob(job.id(), "", "fuzzed", true)));
        SimCheck.FORCE_ENDS_JOB.require(core.state().liveJobs().isEmpty(), "a job is still live");
    }

    /** Tries to forget a worker in any state, and checks that it gets a new epoch when it registers again. */
    private void forgetWorkers() {
        WorkerId id = new WorkerId("w" + random.nextInt(WORKERS));
        WorkerRef old = ref(id);
        apply(new Command.ForgetWorker(old));
        apply(new Command.FenceWorker(old, WorkerLoss.silentFor(5_000)));
        apply(new Command.ForgetWorker(old));
        restore(core.state().hash());
        apply(new Command.RegisterWorker(
                id, "again", new WorkerProfile("w:1", "machine", "/d", 1, "1", false, Resources.NONE), 0, List.of()));
        SimCheck.EPOCHS_ARE_NEW.require(ref(id).epoch() > old.epoch(), ref(id) + " follows " + old);
    }

    /** Revokes certificates with timestamps that are out of order. */
    private void revoke() {
        Map<String, Long> latest = new TreeMap<>();
        for (int i = 0; i < 4; i++) {
            Command.Revoke revoke = new Command.Revoke(anyOf("user/ana", "worker/w1"), BEGAN + random.nextInt(1_000));
            latest.merge(revoke.subject(), revoke.issuedBeforeMillis(), Math::max);
            apply(revoke);
            latest.forEach((subject, millis) -> SimCheck.REVOKED_STAYS_REVOKED.require(
                    core.state().revokedBefore(subject) == millis, subject + " after " + revoke));
        }
        restore(core.state().hash());
    }

    private void apply(Command command) {
        time += random.nextInt(10) == 0 ? -random.nextInt(5_000) : random.nextInt(200);
        EntryPosition position = new EntryPosition(term, ++index, time, LogFormat.latest());
        CommandRules.Before before = new CommandRules.Before(core.state(), command);
        Decision decision = core.apply(position, command);
        CommandRules.check(before, position, command, decision, core.state());
        if (random.nextInt(20) == 0) {
            applyInStaleTerm(command);
        }
        replica.apply(new AppliedCore.LogPosition(term, index), entry(term, position.timeMillis(), command));
        long hash = core.state().hash();
        SimCheck.REPLICAS_EQUAL.require(replica.digest().hash() == hash, "replicas differ after " + command);
        if (random.nextInt(20) == 0) {
            restore(hash);
        }
    }

    /** Checks that a replica ignores an entry that was proposed in an earlier term. */
    private void applyInStaleTerm(Command command) {
        AppliedCore other = new AppliedCore(Simulation.CLUSTER, LogFormat.latest());
        other.restore(ClusterState.of(core.state().image()), new AppliedCore.LogPosition(term, index));
        long hash = other.digest().hash();
        other.apply(
                new AppliedCore.LogPosition(term + 1, index + 1), entry(term, time, new Command.BeginTerm("m9", 0)));
        SimCheck.STALE_TERM_REFUSED.require(
                other.digest().hash() == hash, "a command from an earlier term was applied: " + command);
    }

    private static ByteBuffer entry(long term, long time, Command command) {
        LogEntryCodec.Origin origin = new LogEntryCodec.Origin(Simulation.CLUSTER, term, time, "m0", 1);
        return LogEntryCodec.encode(LogFormat.latest(), origin, List.of(command))
                .toByteString()
                .asReadOnlyByteBuffer();
    }

    private void restore(long hash) {
        try {
            ByteString saved = Codecs.STATE.encode(core.state().image()).toByteString();
            replica.restore(
                    ClusterState.of(Codecs.STATE.decode(SavedState.parseFrom(saved))),
                    new AppliedCore.LogPosition(term, index));
        } catch (InvalidProtocolBufferException | MalformedMessageException e) {
            throw new Violation(SimCheck.SNAPSHOT_EQUALS_REPLAY, "a snapshot cannot be read", e);
        }
        SimCheck.SNAPSHOT_EQUALS_REPLAY.require(replica.digest().hash() == hash, "a snapshot differs");
    }

    private Command register(int worker, int process) {
        WorkerProfile profile = new WorkerProfile("w" + worker + ":1", "machine", "/d", 1, "1", false, Resources.NONE);
        return new Command.RegisterWorker(
                new WorkerId("w" + worker), "process-" + worker + "-" + process, profile, 0, List.of());
    }

    private Command submit(int job, boolean isStolen) {
        int losses = hasSteps && job == 1 ? 1 : 3;
        JobSpec.Options options =
                new JobSpec.Options(2, losses, true, 1_000, job == 0 ? 0 : 20_000, 0, 0, new HoldPolicy(0, 0));
        return new Command.SubmitJob(
                "token-" + job,
                new JobSpec(
                        "job" + job,
                        JobSpec.Program.builtIn("d"),
                        List.of(),
                        List.of(),
                        List.of(new JobSpec.Input("/in", "in")),
                        Optional.of(JobSpec.Output.files(isStolen ? "/stolen" : "/out/" + job)),
                        options));
    }

    private void randomClientCommand() {
        int job = random.nextInt(JOBS);
        JobId id = new JobId("job-" + (1 + random.nextInt(JOBS)));
        switch (random.nextInt(10)) {
            case 0, 1, 2, 3 -> apply(submit(job, false));
            case 4 -> apply(submit(job, true));
            case 5 -> apply(new Command.ForgetJob(id));
            case 6 -> apply(new Command.ExpireJob(id));
            case 7 -> apply(new Command.ReclaimDisk(id, new WorkerId("w0"), 1, random.nextBoolean()));
            case 8 -> {
                term++;
                apply(new Command.BeginTerm("m" + random.nextInt(3), 100));
            }
            default -> apply(new Command.CancelJob(id, "fuzzed"));
        }
    }

    private void randomWorkerCommand() {
        int number = random.nextInt(WORKERS);
        WorkerId id = new WorkerId("w" + number);
        WorkerRef ref = ref(id);
        switch (random.nextInt(8)) {
            case 0 -> apply(new Command.DrainWorker(id));
            case 1, 2 -> apply(new Command.RetireWorker(id));
            case 3 ->
                apply(new Command.FenceWorker(
                        random.nextInt(3) == 0 ? new WorkerRef(id, 1) : ref, WorkerLoss.silentFor(5_000)));
            default -> apply(register(number, random.nextInt(4)));
        }
    }

    private WorkerRef ref(WorkerId id) {
        return core.state().worker(id).map(Worker::ref).orElse(new WorkerRef(id, 1));
    }

    private void randomAssignment() {
        List<Job> live = List.copyOf(core.state().liveJobs());
        if (live.isEmpty()) {
            apply(submit(random.nextInt(JOBS), false));
            return;
        }
        Job job = live.get(random.nextInt(live.size()));
        List<Stage> stages = List.copyOf(job.stages());
        boolean wantsReady = random.nextInt(3) > 0;
        List<Stage> fitting = stages.stream()
                .filter(stage -> !wantsReady || stage.count(TaskState.READY) > 0)
                .toList();
        if (fitting.isEmpty()) {
            return;
        }
        Stage stage = fitting.get(random.nextInt(fitting.size()));
        if (stage.size() == 0) {
            return;
        }
        int at = wantsReady ? stage.nextReady(0) : running(stage);
        boolean isSpeculative = stage.state(at) == TaskState.RUNNING && random.nextInt(5) > 0;
        WorkerRef worker = ref(new WorkerId("w" + random.nextInt(WORKERS)));
        apply(new Command.AssignAttempt(stage.id(at), worker, AssignmentReason.MAX_FREE_SLOTS, isSpeculative));
    }

    /** Returns the index of a running task if there is one, and otherwise a random index. */
    private int running(Stage stage) {
        int from = random.nextInt(stage.size());
        for (int i = 0; i < stage.size(); i++) {
            int at = (from + i) % stage.size();
            if (stage.state(at) == TaskState.RUNNING) {
                return at;
            }
        }
        return from;
    }

    private void randomAttemptCommand() {
        List<Attempt> known = new ArrayList<>();
        boolean wantsLive = random.nextInt(5) > 0;
        core.state()
                .jobs()
                .forEach(job -> job.allStages().forEach(stage -> {
                    for (int i = 0; i < stage.size(); i++) {
                        stage.task(i)
                                .map(Task::attempts)
                                .ifPresent(all -> all.stream()
                                        .filter(attempt -> !wantsLive || attempt.isLive())
                                        .forEach(known::add));
                    }
                }));
        if (known.isEmpty()) {
            return;
        }
        Attempt attempt = known.get(random.nextInt(known.size()));
        AttemptId id = attempt.id();
        WorkerRef by = sender(attempt);
        switch (random.nextInt(20)) {
            case 0 -> apply(new Command.StartAttempt(id, by));
            case 1 -> apply(new Command.ReleaseAttempt(id, by, new ReleaseReason.ByWorker("fuzzed")));
            case 2 -> apply(new Command.TimeOutAttempt(id, by, random.nextInt(2_000), ""));
            case 3 -> apply(new Command.FailAttempt(id, by, new Failure(anyOf(Failure.Kind.values()), "m", "l")));
            case 4, 5, 6, 7 -> report(attempt, by);
            default -> commit(attempt, by);
        }
    }

    /** Usually returns the attempt's worker, and sometimes another epoch or another worker. */
    private WorkerRef sender(Attempt attempt) {
        return switch (random.nextInt(12)) {
            case 0 -> ref(attempt.worker().worker());
            case 1 -> ref(new WorkerId("w" + random.nextInt(WORKERS)));
            case 2 -> new WorkerRef(attempt.worker().worker(), 1);
            default -> attempt.worker();
        };
    }

    private void report(Attempt reader, WorkerRef by) {
        StepId step = reader.id().task().step();
        if (hasSteps && random.nextInt(2) == 0 && reportResult(reader, by)) {
            return;
        }
        Optional<Stage> maps = core.state().step(step).flatMap(known -> known.stage(TaskKind.MAP));
        if (reader.id().task().kind() != TaskKind.REDUCE
                || maps.isEmpty()
                || maps.get().size() == 0) {
            commit(reader, by);
            return;
        }
        int at = random.nextInt(maps.get().size());
        List<Attempt> outputs = maps.get().task(at).map(Task::attempts).orElse(List.of());
        if (!outputs.isEmpty()) {
            AttemptId lost = outputs.get(random.nextInt(outputs.size())).id();
            FetchErrorKind errorKind =
                    random.nextInt(4) > 0 ? FetchErrorKind.UNREACHABLE : anyOf(FetchErrorKind.values());
            apply(new Command.ReportOutputLost(reader.id(), by, lost, errorKind, "fuzzed"));
            if (random.nextInt(2) == 0) {
                apply(new Command.FailAttempt(reader.id(), by, new Failure(Failure.Kind.FETCH, "m", "l")));
            }
        }
    }

    /** Reports a part of an earlier result as unreadable. Returns false if there is no such part. */
    private boolean reportResult(Attempt reader, WorkerRef by) {
        List<AttemptId> parts = new ArrayList<>();
        for (StepId result : reads(reader.id().task().step())) {
            core.state().step(result).ifPresent(found -> StepResult.parts(found).forEach(part -> parts.add(part.id())));
        }
        if (!parts.isEmpty()) {
            AttemptId lost = parts.get(random.nextInt(parts.size()));
            FetchErrorKind errorKind =
                    random.nextInt(4) > 0 ? FetchErrorKind.UNREACHABLE : anyOf(FetchErrorKind.values());
            apply(new Command.ReportOutputLost(reader.id(), by, lost, errorKind, "fuzzed"));
        }
        return !parts.isEmpty();
    }

    private List<StepId> reads(StepId step) {
        return core.state().step(step).map(found -> found.spec().reads()).orElse(List.of());
    }

    /** Returns a next step for most plans. Some of them keep results that they may not read. */
    private Optional<NextStep> next(StepId step) {
        if (!hasSteps || random.nextInt(4) == 0) {
            return Optional.empty();
        }
        List<StepId> keeps = new ArrayList<>(reads(step));
        keeps.removeIf(result -> random.nextInt(3) == 0);
        if (random.nextInt(4) == 0) {
            keeps.add(StepId.parse("job-" + (1 + random.nextInt(JOBS))));
        }
        return Optional.of(new NextStep(Blob.EMPTY, keeps));
    }

    private void commit(Attempt attempt, WorkerRef by) {
        AttemptId id = attempt.id();
        Step step = core.state().step(id.task().step()).orElseThrow();
        CounterSet counters = new CounterSet(new TreeMap<>(Map.of("records", 1L)));
        switch (id.task().kind()) {
            case PLAN -> {
                List<Blob> splits = List.of(Blob.EMPTY, Blob.EMPTY, Blob.EMPTY);
                Optional<NextStep> next = next(id.task().step());
                apply(new Command.AddSplits(id, by, 0, splits));
                boolean isDeterministic = step.job().spec().name().equals("job0");
                apply(new Command.CommitAttempt(
                        id,
                        by,
                        new AttemptResult.Planned(
                                new PlanSummary(3, 2, isDeterministic, true, Blob.EMPTY, 1, 1),
                                next,
                                CounterSet.EMPTY)));
            }
            case MAP ->
                apply(new Command.CommitAttempt(
                        id,
                        by,
                        new AttemptResult.Mapped(
                                counters, 1, Optional.empty(), ShuffleSize.NONE, 1 + id.number() / 2)));
            case REDUCE -> {
                PartMetadata part = new PartMetadata(
                        String.format(Locale.ROOT, "part-r-%05d", id.task().index()), 1, 1, 0);
                long read = Math.max(0, step.mapOutputsVersion() - (random.nextInt(5) == 0 ? 1 : 0));
                boolean goesOn = step.next().isPresent();
                apply(new Command.CommitAttempt(
                        id,
                        by,
                        goesOn
                                ? new AttemptResult.Intermediate(counters, 1, read, ShuffleSize.NONE)
                                : new AttemptResult.Reduced(counters, part, read)));
            }
            case PUBLISH, ABORT, CHECK -> apply(new Command.CommitAttempt(id, by, new AttemptResult.Done()));
        }
    }

    @SafeVarargs
    private <T> T anyOf(T... all) {
        return all[random.nextInt(all.length)];
    }
}
