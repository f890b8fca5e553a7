package dev.jangada.simulator;

import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.StableHash;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterImage;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Worker;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A state of the small model that the {@link ModelChecker} explores: one job with two maps and one reduce, on two
 * workers with one slot each. It combines the real core with a minimal model of its environment, and is not changed
 * once it is built.
 *
 * <p>The possible actions are:
 *
 * <ul>
 *   <li>The leader assigns a ready task to a worker with a free slot.
 *   <li>An attempt finishes and sends its commit, with the version of the map outputs that it read.
 *   <li>A commit arrives, possibly after its worker has died, been fenced or returned.
 *   <li>A worker process dies and loses its outputs and attempts, or the leader fences a running worker.
 *   <li>The leader fences a dead worker, or a new process registers with its id.
 *   <li>A reduce reports a lost output.
 *   <li>A new leader begins a term, and workers resend their commits, including acknowledged ones.
 * </ul>
 */
final class ModelState implements Model {
    private static final JobId JOB = new JobId("job-1");
    private static final CounterSet COUNTERS = new CounterSet(new TreeMap<>(Map.of("records", 1L)));

    private final Core core;
    private final ClusterImage image;
    private final Environment environment;

    private ModelState(Core core, Environment environment) {
        this.core = core;
        this.image = core.image;
        this.environment = environment;
    }

    /**
     * A state of the core, with a weak cache of its successors. Model states that differ only in their environment
     * share it, so a command is decided and checked only once.
     */
    private static final class Core {
        private final ClusterImage image;
        private final Map<Command, WeakReference<Core>> after = new HashMap<>();

        private Core(ClusterImage image) {
            this.image = image;
        }

        private Core after(Command command) {
            WeakReference<Core> kept = after.get(command);
            Core known = kept == null ? null : kept.get();
            Core next = known == null ? decide(command) : known;
            after.put(command, new WeakReference<>(next));
            return next;
        }

        private Core decide(Command command) {
            ClusterState state = ClusterState.of(image);
            CommandRules.Before before = new CommandRules.Before(state, command);
            EntryPosition position = new EntryPosition(1L + image.terms().size(), 1, 1, LogFormat.latest());
            Decision decision = new Coordinator(state).apply(position, command);
            CommandRules.check(before, position, command, decision, state);
            return decision.events().isEmpty() ? this : new Core(state.image());
        }
    }

    /**
     * The modeled state outside the core.
     *
     * @param crashes the number of crashes that may still occur
     * @param terms the number of leader changes that may still occur
     * @param processes each worker's process number, or -1 after a crash
     * @param sent the commits in flight
     * @param acknowledged the commits that have arrived and may be resent to the next leader
     */
    record Environment(
            int crashes, int terms, List<Integer> processes, TreeSet<Sent> sent, TreeSet<Sent> acknowledged) {
        Environment with(int crashes, int terms, List<Integer> processes) {
            return new Environment(
                    crashes, terms, List.copyOf(processes), new TreeSet<>(sent), new TreeSet<>(acknowledged));
        }

        Environment copy() {
            return with(crashes, terms, processes);
        }
    }

    /** A commit in flight. */
    record Sent(AttemptId attempt, WorkerRef by, long read) implements Comparable<Sent> {
        @Override
        public int compareTo(Sent other) {
            int order = attempt.compareTo(other.attempt);
            order = order != 0 ? order : by.compareTo(other.by);
            return order != 0 ? order : Long.compare(read, other.read);
        }
    }

    /** Returns the initial state, in which both workers are registered and the job is planned. */
    static ModelState begin(boolean isDeterministic, int crashes, int terms) {
        Coordinator core = new Coordinator(new ClusterState());
        List<Command> commands = List.of(
                new Command.BeginTerm("m", 0),
                register(0, 0),
                register(1, 0),
                new Command.SubmitJob(
                        "t",
                        new JobSpec(
                                "job",
                                JobSpec.Program.builtIn("d"),
                                List.of(),
                                List.of(),
                                List.of(new JobSpec.Input("/in", "in")),
                                Optional.of(JobSpec.Output.files("/out")),
                                new JobSpec.Options(2, 100))));
        commands.forEach(command -> core.apply(new EntryPosition(1, 1, 1, LogFormat.latest()), command));
        AttemptId plan = new TaskId(JOB, TaskKind.PLAN, 0).attempt(0);
        WorkerRef first = new WorkerRef(new WorkerId("w0"), 1);
        core.apply(
                new EntryPosition(1, 1, 1, LogFormat.latest()),
                new Command.AssignAttempt(plan.task(), first, AssignmentReason.MAX_FREE_SLOTS));
        core.apply(
                new EntryPosition(1, 1, 1, LogFormat.latest()),
                new Command.AddSplits(plan, first, 0, List.of(Blob.EMPTY, Blob.EMPTY)));
        PlanSummary summary = new PlanSummary(2, 1, isDeterministic, true, Blob.EMPTY, 1, 1);
        core.apply(
                new EntryPosition(1, 1, 1, LogFormat.latest()),
                new Command.CommitAttempt(
                        plan, first, new AttemptResult.Planned(summary, Optional.empty(), CounterSet.EMPTY)));
        Environment environment = new Environment(crashes, terms, List.of(0, 0), new TreeSet<>(), new TreeSet<>());
        return new ModelState(new Core(core.state().image()), environment);
    }

    private static Command register(int worker, int process) {
        WorkerProfile profile = new WorkerProfile("a" + worker, "machine", "/d", 1, "1", false, Resources.NONE);
        return new Command.RegisterWorker(
                new WorkerId("w" + worker), "p" + worker + "-" + process, profile, 0, List.of());
    }

    /** Returns whether the job has ended. */
    boolean isOver() {
        return image.jobs().get(0).state().isEnded();
    }

    @Override
    public JobState jobState() {
        return image.jobs().get(0).state();
    }

    @Override
    public List<ModelState> next() {
        List<ModelState> next = new ArrayList<>();
        if (!isOver()) {
            ClusterState state = ClusterState.of(image);
            Job job = state.jobs().iterator().next();
            assignments(state, job, next);
            runs(job, next);
            arrivals(next);
            faults(state, job, next);
        }
        return next;
    }

    private ModelState after(Command command, Environment then) {
        return new ModelState(core.after(command), then);
    }

    private void assignments(ClusterState state, Job job, List<ModelState> next) {
        for (Stage stage : job.stages()) {
            for (int i = stage.nextReady(0); i >= 0; i = stage.nextReady(i + 1)) {
                for (Worker worker : state.workers()) {
                    if (worker.state() == WorkerState.ACTIVE && worker.live().isEmpty()) {
                        next.add(after(
                                new Command.AssignAttempt(stage.id(i), worker.ref(), AssignmentReason.MAX_FREE_SLOTS),
                                environment));
                    }
                }
            }
        }
    }

    private boolean isAlive(WorkerRef ref) {
        int process = environment.processes().get(number(ref.worker()));
        ClusterImage.WorkerImage known = image.workers().get(number(ref.worker()));
        return process >= 0
                && known.incarnation().equals("p" + number(ref.worker()) + "-" + process)
                && known.ref().equals(ref);
    }

    static int number(WorkerId worker) {
        return worker.value().charAt(1) - '0';
    }

    private void runs(Job job, List<ModelState> next) {
        for (Stage stage : job.stages()) {
            for (int i = 0; i < stage.size(); i++) {
                if (stage.state(i) != TaskState.RUNNING) {
                    continue;
                }
                for (Attempt attempt : stage.task(i).orElseThrow().liveAttempts()) {
                    boolean isSent = environment.sent().stream()
                            .anyMatch(sent -> sent.attempt().equals(attempt.id()));
                    boolean canRead =
                            stage.kind() != TaskKind.REDUCE || gone(job).isEmpty();
                    if (isAlive(attempt.worker()) && !isSent && canRead) {
                        Environment then = environment.copy();
                        then.sent()
                                .add(new Sent(
                                        attempt.id(),
                                        attempt.worker(),
                                        job.firstStep().mapOutputsVersion()));
                        next.add(new ModelState(core, then));
                    }
                }
            }
        }
    }

    private void arrivals(List<ModelState> next) {
        for (Sent sent : environment.sent()) {
            Environment then = environment.copy();
            then.sent().remove(sent);
            if (environment.terms() > 0) {
                then.acknowledged().add(sent);
            }
            next.add(after(new Command.CommitAttempt(sent.attempt(), sent.by(), result(sent)), then));
        }
    }

    private static AttemptResult result(Sent sent) {
        TaskId task = sent.attempt().task();
        return switch (task.kind()) {
            case MAP -> new AttemptResult.Mapped(COUNTERS, 1, Optional.empty(), ShuffleSize.NONE, 0);
            case REDUCE ->
                new AttemptResult.Reduced(
                        COUNTERS,
                        new PartMetadata(String.format(Locale.ROOT, "part-r-%05d", task.index()), 1, 1, 0),
                        sent.read());
            case PLAN, PUBLISH, ABORT, CHECK -> new AttemptResult.Done();
        };
    }

    /** Returns the committed map attempts whose worker process is dead or replaced. */
    private List<Attempt> gone(Job job) {
        List<Attempt> gone = new ArrayList<>();
        Stage maps = job.stage(TaskKind.MAP).orElseThrow();
        for (int i = 0; i < maps.size(); i++) {
            maps.task(i)
                    .flatMap(task -> task.committed())
                    .filter(winner -> !isAlive(winner.worker()))
                    .ifPresent(gone::add);
        }
        return gone;
    }

    private void faults(ClusterState state, Job job, List<ModelState> next) {
        for (Worker worker : state.workers()) {
            int number = number(worker.id());
            int process = environment.processes().get(number);
            if (process >= 0 && environment.crashes() > 0) {
                next.add(new ModelState(core, crashed(number)));
                if (worker.isTrusted()) {
                    Environment then =
                            environment.with(environment.crashes() - 1, environment.terms(), environment.processes());
                    next.add(after(new Command.FenceWorker(worker.ref(), WorkerLoss.silentFor(5_000)), then));
                }
            }
            if (process < 0 && worker.isTrusted()) {
                next.add(after(new Command.FenceWorker(worker.ref(), WorkerLoss.silentFor(5_000)), environment));
            }
            if (process < 0 || !worker.isTrusted()) {
                int fresh = process < 0 ? worker.incarnation().charAt(3) - '0' + 1 : process;
                next.add(after(
                        register(number, fresh),
                        environment.with(environment.crashes(), environment.terms(), processes(number, fresh))));
            }
        }
        reports(job, next);
        if (environment.terms() > 0) {
            Environment then =
                    environment.with(environment.crashes(), environment.terms() - 1, environment.processes());
            then.sent().addAll(then.acknowledged());
            then.acknowledged().clear();
            next.add(after(new Command.BeginTerm("m", 0), then));
        }
    }

    private Environment crashed(int number) {
        return environment.with(environment.crashes() - 1, environment.terms(), processes(number, -1));
    }

    private List<Integer> processes(int number, int process) {
        List<Integer> processes = new ArrayList<>(environment.processes());
        processes.set(number, process);
        return processes;
    }

    private void reports(Job job, List<ModelState> next) {
        Stage reduces = job.stage(TaskKind.REDUCE).orElseThrow();
        for (int i = 0; i < reduces.size(); i++) {
            if (reduces.state(i) == TaskState.RUNNING) {
                for (Attempt reader : reduces.task(i).orElseThrow().liveAttempts()) {
                    if (isAlive(reader.worker())) {
                        for (Attempt lost : gone(job)) {
                            next.add(after(
                                    new Command.ReportOutputLost(
                                            reader.id(), reader.worker(), lost.id(), FetchErrorKind.MISSING, "c"),
                                    environment));
                        }
                    }
                }
            }
        }
    }

    @Override
    public byte[] canonicalForm() {
        return CanonicalForm.of(image, environment);
    }

    /** Returns a finer key than {@link #canonicalForm}. It ignores only histories, reasons and terms. */
    long key() {
        List<Object> key = new ArrayList<>(List.of(environment.crashes(), environment.terms()));
        environment.processes().forEach(key::add);
        add(key, environment.sent());
        add(key, environment.acknowledged());
        ClusterImage.JobImage job = image.jobs().get(0);
        Collections.addAll(
                key,
                job.state(),
                job.steps().get(0).mapOutputsVersion(),
                job.failureCause().isPresent());
        for (ClusterImage.StageImage stage : CanonicalForm.stages(job)) {
            key.add(stage.kind());
            stage.states().forEach(key::add);
            for (ClusterImage.TaskImage task : stage.tasks()) {
                Collections.addAll(key, task.index(), task.started(), task.failures(), task.losses());
                Collections.addAll(key, task.releases(), task.lastChange());
                for (ClusterImage.AttemptImage attempt : task.attempts()) {
                    Collections.addAll(key, attempt.number(), attempt.state(), attempt.consumedVersion());
                    Collections.addAll(
                            key,
                            attempt.worker().worker().value(),
                            attempt.worker().epoch());
                }
            }
        }
        for (ClusterImage.WorkerImage worker : image.workers()) {
            Collections.addAll(key, worker.ref().epoch(), worker.incarnation(), worker.state());
        }
        return StableHash.of(key);
    }

    private static void add(List<Object> key, SortedSet<Sent> commits) {
        key.add(commits.size());
        for (Sent sent : commits) {
            Collections.addAll(
                    key,
                    sent.attempt().toString(),
                    sent.by().epoch(),
                    sent.by().worker().value());
            key.add(sent.read());
        }
    }
}
