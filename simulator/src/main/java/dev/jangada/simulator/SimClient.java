package dev.jangada.simulator;

import dev.jangada.api.Priority;
import dev.jangada.core.Blob;
import dev.jangada.core.JobId;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.progress.ResumeState;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.core.state.Job;
import dev.jangada.master.replication.NotLeadingException;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.simulator.schedule.SimFault;
import dev.jangada.simulator.schedule.SimJobPlan;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client with one job. It submits the job until it is acknowledged, polls its state, and cancels it if the
 * schedule says so. It resumes the job whenever it finds it suspended. It retries unanswered calls on the masters in
 * turn.
 */
final class SimClient {
    private static final long CALL_TIMEOUT = 1_500 * EventQueue.MILLI;
    private static final long PAUSE = 150 * EventQueue.MILLI;
    private static final long POLL_INTERVAL = 700 * EventQueue.MILLI;

    private static final int MAX_RESUMES = 4;
    private static final HoldPolicy ALWAYS_HOLD = new HoldPolicy(0, 5_000);

    private final Simulation sim;
    private final SimJobPlan plan;
    private final int node;
    private int master;
    /** The master of the most recently completed call. A retry goes to the master after it. */
    private int asked;

    private long calls;
    private int submits;
    private int resumes;
    private @Nullable JobId job;
    private long seenIndex;
    private @Nullable JobState seen;
    private boolean isCancelOver;
    private boolean isDone;

    SimClient(Simulation sim, SimJobPlan plan, int node) {
        this.sim = sim;
        this.plan = plan;
        this.node = node;
        this.master = plan.number() % sim.masters().size();
    }

    void start() {
        sim.events().schedule(plan.submitAt(), "submit", this::submit);
        fault(SimFault.Kind.PAUSE_JOB).ifPresent(fault -> sim.events().schedule(fault.at(), "pause", this::pause));
        fault(SimFault.Kind.SET_PRIORITY)
                .ifPresent(fault -> sim.events().schedule(fault.at(), "priority", () -> setPriority(fault)));
        if (plan.cancelAt() > 0) {
            sim.events().schedule(plan.cancelAt(), "cancel", this::cancel);
        }
    }

    /** Returns whether the client has seen its job end. */
    boolean isDone() {
        return isDone;
    }

    @Nullable
    JobId job() {
        return job;
    }

    private void submit() {
        if (job != null) {
            return;
        }
        submits++;
        call(at -> at.submit(new Command.SubmitJob(plan.token(), spec())), (decided, error) -> {
            if (decided != null && decided.reply() instanceof Reply.JobAccepted accepted) {
                accepted(accepted.job(), decided.index());
            } else if (decided != null) {
                refused(decided.reply());
            } else {
                retry(this::submit);
            }
        });
    }

    private Optional<SimFault> fault(SimFault.Kind kind) {
        return sim.schedule().faults().stream()
                .filter(fault -> fault.kind() == kind && fault.target() == plan.number())
                .findFirst();
    }

    private JobSpec spec() {
        JobSpec spec = plan.spec();
        return fault(SimFault.Kind.BUG_IN_JOB).isEmpty()
                ? spec
                : spec.withCode(ResumeChecker.BUGGY_JAR, spec.arguments(), spec.workerOptions())
                        .with(spec.options().with(ALWAYS_HOLD));
    }

    private void pause() {
        JobId known = job;
        if (known == null) {
            sim.events().schedule(PAUSE, "pause", this::pause);
        } else {
            call(at -> at.submit(new Command.PauseJob(known)), (decided, error) -> {});
        }
    }

    private void setPriority(SimFault fault) {
        JobId known = job;
        if (known == null) {
            sim.events().schedule(PAUSE, "priority", () -> setPriority(fault));
        } else {
            call(
                    at -> at.submit(new Command.SetPriority(
                            known, List.of(Priority.values()).get(fault.other()))),
                    (decided, error) -> {});
        }
    }

    /**
     * Tries a wrong jar or a dry run first. A job that keeps failing is left to expire, or cancelled if that takes too
     * long.
     */
    private void resume(JobId known, View view) {
        boolean isHeld = view.resume.heldFailure().isPresent();
        if (isHeld && resumes >= MAX_RESUMES) {
            if (!view.hold.equals(ALWAYS_HOLD)) {
                cancel();
            }
            return;
        }
        resumes++;
        // The time of the fault selects what the fix changes, so that a schedule repeats it.
        Random choice =
                new Random(fault(SimFault.Kind.BUG_IN_JOB).map(SimFault::at).orElse(plan.submitAt()));
        List<String> fixed = ResumeChecker.fixedJar(
                choice.nextBoolean() ? plan.steps() : choice.nextInt(plan.steps()), choice.nextInt(3));
        boolean isDryRun = choice.nextBoolean() && isHeld && resumes == 1;
        boolean keepsResults = choice.nextInt(3) == 0 && resumes <= 2;
        List<String> jars = !isHeld ? List.of() : resumes == 1 && !isDryRun ? ResumeChecker.WRONG_JAR : fixed;
        int fromStep = resumes > 2 || plan.isRuntime()
                ? 0
                : fault(isHeld ? SimFault.Kind.BUG_IN_JOB : SimFault.Kind.PAUSE_JOB)
                        .map(SimFault::other)
                        .orElse(0);
        ResumeRequest request = new ResumeRequest(
                "resume-" + resumes, jars, Optional.empty(), fromStep, keepsResults, isDryRun, List.of(), Blob.EMPTY);
        call(at -> at.submit(new Command.ResumeJob(known, request)), (decided, error) -> {});
    }

    private void refused(Reply reply) {
        boolean isStale = reply instanceof Reply.Refused refused && refused.code() == Refusal.STALE_TERM;
        SimCheck.ONE_JOB_PER_TOKEN.require(isStale, plan.name() + " was answered with " + reply);
        retry(this::submit);
    }

    private void accepted(JobId id, long index) {
        if (job == null) {
            job = id;
            seenIndex = Math.max(seenIndex, index);
            sim.events().addToTrace("accepted", index);
            if (submits > 1) {
                sim.cover(Coverage.SUBMIT_AFTER_FAILOVER);
            }
            sim.events().schedule(POLL_INTERVAL, "look", this::poll);
            reuseToken();
        }
        SimCheck.ONE_JOB_PER_TOKEN.require(id.equals(job), plan.token() + " gave " + job + " and " + id);
    }

    /** Submits a different job with the same token, which must be refused. */
    private void reuseToken() {
        if (plan.number() % 2 == 1) {
            JobSpec own = plan.spec();
            JobSpec other = new JobSpec(
                    own.name(),
                    own.program(),
                    own.artifacts(),
                    own.arguments(),
                    own.inputs(),
                    Optional.of(JobSpec.Output.files("/stolen")),
                    own.options());
            call(at -> at.submit(new Command.SubmitJob(plan.token(), other)), (decided, error) -> {
                if (decided != null) {
                    SimCheck.TOKEN_CONFLICT_REFUSED.require(
                            decided.reply() instanceof Reply.Refused,
                            plan.token() + " was accepted for a different job: " + decided.reply());
                }
            });
        }
    }

    private void cancel() {
        JobId known = job;
        if (isCancelOver || isDone) {
            return;
        }
        if (known == null) {
            sim.events().schedule(PAUSE, "cancel", this::cancel);
            return;
        }
        call(at -> at.submit(new Command.CancelJob(known, "cancelled by the client")), (decided, error) -> {
            boolean isStale = decided != null
                    && decided.reply() instanceof Reply.Refused refused
                    && refused.code() == Refusal.STALE_TERM;
            if (decided == null || isStale) {
                retry(this::cancel);
            } else {
                seenIndex = Math.max(seenIndex, decided.index());
                isCancelOver = true;
            }
        });
    }

    /** Reads the job's state from a leader that a majority has confirmed. */
    private void poll() {
        JobId known = job;
        if (known == null || isDone) {
            return;
        }
        long seenBefore = seenIndex; // A cancellation that is acknowledged during the read may be ordered after it.
        call(at -> read(at, known), (view, error) -> {
            if (view == null) {
                retry(this::poll);
                return;
            }
            see(known, view, seenBefore);
            if (view.resume.suspension().isPresent() && view.resume.pending().isEmpty()) {
                resume(known, view);
            }
            if (!isDone) {
                sim.events().schedule(POLL_INTERVAL, "look", this::poll);
            }
        });
    }

    private record View(long index, boolean isKnown, JobState state, ResumeState resume, HoldPolicy hold) {}

    private CompletableFuture<View> read(SimMaster at, JobId known) {
        return new SimReplicatedCore(at, sim)
                .readPoint()
                .thenApply(index -> at.core().read(state -> {
                    Optional<Job> found = state.job(known);
                    return new View(
                            at.core().appliedIndex(),
                            found.isPresent(),
                            found.map(Job::state).orElse(JobState.SUBMITTED),
                            found.map(Job::resume).orElse(ResumeState.NONE),
                            found.map(its -> its.spec().options().hold()).orElse(HoldPolicy.DEFAULT));
                }));
    }

    private void see(JobId known, View view, long seenBefore) {
        SimCheck.READS_GO_FORWARD.require(
                view.index >= seenBefore,
                plan.name() + " was read at index " + seenBefore + ", but a later read returned index " + view.index);
        SimCheck.ACKNOWLEDGED_IS_KEPT.require(view.isKnown, known + " was acknowledged but is unknown");
        JobState before = seen;
        SimCheck.TERMINAL_IS_FINAL.require(
                before == null || !before.isEnded() || before == view.state,
                known + " was seen " + before + ", then " + view.state);
        seen = view.state;
        seenIndex = Math.max(seenIndex, view.index);
        isDone = view.state.isEnded();
    }

    private void retry(Runnable what) {
        int next = (asked + 1) % sim.masters().size();
        sim.events().schedule(PAUSE, "again", () -> {
            master = next;
            what.run();
        });
    }

    /** Calls the current master. {@code then} receives the response or the error, or two nulls after a timeout. */
    private <T> void call(
            Function<SimMaster, CompletableFuture<T>> request, BiConsumer<@Nullable T, @Nullable Throwable> then) {
        SimMaster to = sim.masters().get(master);
        Call<T> call = new Call<>((answer, error) -> {
            asked = to.node();
            then.accept(answer, error);
        });
        sim.events().schedule(CALL_TIMEOUT, "call timeout", () -> call.end(null, null));
        long number = 1_000L * plan.number() + calls++;
        if (!sim.network().reaches(node, to.node())
                || sim.random().occurs(RandomFault.DROP_REQUEST, plan.number(), number, 0)) {
            return;
        }
        long delay = sim.network().delay(node, to.node(), sim.network().next(node, to.node()));
        if (!to.isAlive()) {
            sim.events()
                    .schedule(delay, "refused", () -> call.end(null, new NotLeadingException("connection refused")));
            return;
        }
        sim.events().schedule(delay, to, "request", () -> send(to, number, request, call));
        if (sim.random().occurs(RandomFault.DUPLICATE_REQUEST, plan.number(), number, 0)) {
            sim.events().schedule(delay * 3, to, "request", () -> send(to, number, request, call));
        }
    }

    private <T> void send(SimMaster to, long number, Function<SimMaster, CompletableFuture<T>> request, Call<T> call) {
        var unused = request.apply(to).whenComplete((answer, error) -> {
            boolean isLost = !sim.network().reaches(to.node(), node)
                    || sim.random().occurs(RandomFault.DROP_ANSWER, plan.number(), number, 0);
            if (!isLost) {
                long delay = sim.network().delay(to.node(), node, sim.network().next(to.node(), node));
                sim.events().schedule(delay, "answer", () -> call.end(answer, error));
            }
        });
    }

    /** A pending call. Only its first completion counts. */
    private static final class Call<T> {
        private final BiConsumer<@Nullable T, @Nullable Throwable> then;
        private boolean isOver;

        private Call(BiConsumer<@Nullable T, @Nullable Throwable> then) {
            this.then = then;
        }

        void end(@Nullable T answer, @Nullable Throwable error) {
            if (!isOver) {
                isOver = true;
                then.accept(answer, error);
            }
        }
    }
}
