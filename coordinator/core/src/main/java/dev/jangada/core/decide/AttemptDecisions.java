package dev.jangada.core.decide;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.report.Failure;
import dev.jangada.core.retry.RecordedFailure;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.CleanupPlacement;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Decides the commands that assign, start, fail, time out and release attempts. */
final class AttemptDecisions {
    private AttemptDecisions() {}

    static Reply assign(CommandContext context, Command.AssignAttempt command) {
        TaskId task = command.task();
        Optional<Step> found = context.state().step(task.step());
        if (found.isEmpty()) {
            return JobDecisions.unknown(task.step().value());
        }
        Step step = found.get();
        Job job = step.job();
        if (!runsIn(task.kind(), step)) {
            String state = job.state() == JobState.RUNNING ? step + " is " + step.state() : job + " is " + job.state();
            return CommandContext.refused(Refusal.WRONG_STATE, state + ", so this kind of task cannot be assigned");
        }
        Optional<Worker> awaited = context.state().awaitedWorker(job, task.kind());
        if (awaited.isPresent()) {
            return CommandContext.refused(Refusal.NOT_READY, task + " waits for the outputs on " + awaited.get());
        }
        if (!context.state().isAssignable(job, task.kind())) {
            return CommandContext.refused(
                    Refusal.WRONG_STATE, job + " is paused, held, or waiting for the cleanup of another job");
        }
        Optional<Stage> stage = job.stage(task.step(), task.kind()).filter(known -> task.index() < known.size());
        if (stage.isEmpty()) {
            return CommandContext.refused(Refusal.UNKNOWN_ATTEMPT, "there is no task " + task);
        }
        Optional<Reply> refusal = command.isSpeculative()
                ? checkSpeculation(job, stage.get(), command)
                : checkReady(task, stage.get().state(task.index()));
        refusal = refusal.isPresent() ? refusal : checkCapacity(context, stage.get(), command);
        refusal = refusal.isPresent() ? refusal : PreemptionDecisions.check(context, job, command);
        refusal = refusal.isPresent() ? refusal : checkCleanupWorker(context, job, command);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        PreemptionDecisions.preempt(context, job, command);
        int number = stage.get().task(task.index()).map(Task::started).orElse(0);
        context.emit(new Event.AttemptAssigned(
                task.attempt(number), command.worker(), command.reason(), command.isSpeculative()));
        if (job.state() == JobState.SUBMITTED && task.kind() == TaskKind.PLAN) {
            context.emit(new Event.JobStateChanged(job.id(), JobState.PLANNING, Optional.empty()));
        }
        return CommandContext.accepted();
    }

    private static boolean runsIn(TaskKind kind, Step step) {
        return switch (kind) {
            case PLAN -> step.state() == StepState.PLANNING;
            case MAP, REDUCE -> step.state() == StepState.RUNNING;
            case PUBLISH -> step.job().state() == JobState.PUBLISHING;
            case CHECK -> step.job().state().isWorking();
            case ABORT -> step.job().state().isStopping();
        };
    }

    private static Optional<Reply> checkReady(TaskId task, TaskState state) {
        return state == TaskState.READY
                ? Optional.empty()
                : Optional.of(CommandContext.refused(Refusal.NOT_READY, task + " is " + state));
    }

    /**
     * Only map and reduce tasks can be speculated. A task has at most two live attempts, on different workers.
     *
     * <p>A task is not speculated once an attempt holds the right to commit. Otherwise the new attempt would get the
     * right too, while the first is in the middle of its external commit.
     */
    private static Optional<Reply> checkSpeculation(Job job, Stage stage, Command.AssignAttempt command) {
        TaskId task = command.task();
        if (!job.spec().options().speculation()) {
            return Optional.of(CommandContext.refused(Refusal.INVALID, job + " has speculation disabled"));
        }
        if (task.kind() != TaskKind.MAP && task.kind() != TaskKind.REDUCE) {
            return Optional.of(CommandContext.refused(
                    Refusal.INVALID, task + " cannot be speculated: only map and reduce tasks can"));
        }
        TaskState state = stage.state(task.index());
        if (state != TaskState.RUNNING) {
            return Optional.of(CommandContext.refused(
                    Refusal.NOT_READY, task + " is " + state + ": only a running task can be speculated"));
        }
        List<Attempt> live = stage.task(task.index()).orElseThrow().liveAttempts();
        if (live.size() > 1) {
            return Optional.of(CommandContext.refused(Refusal.NOT_READY, task + " already has a speculative attempt"));
        }
        if (live.get(0).holdsCommitRight()) {
            return Optional.of(CommandContext.refused(
                    Refusal.NOT_READY, task + " cannot be speculated: " + live.get(0) + " holds the right to commit"));
        }
        WorkerRef first = live.get(0).worker();
        return first.worker().equals(command.worker().worker())
                ? Optional.of(CommandContext.refused(
                        Refusal.INVALID,
                        live.get(0) + " already runs on " + first + ": a speculative attempt needs another worker"))
                : Optional.empty();
    }

    private static Optional<Reply> checkCapacity(CommandContext context, Stage stage, Command.AssignAttempt command) {
        WorkerRef ref = command.worker();
        if (context.state().worker(ref.worker()).isEmpty()) {
            return Optional.of(WorkerDecisions.unknown(ref.worker()));
        }
        Optional<Worker> worker = context.state().trusted(ref);
        if (worker.isEmpty()) {
            return Optional.of(WorkerDecisions.stale(ref));
        }
        if (worker.get().state() == WorkerState.DRAINING) {
            return Optional.of(CommandContext.refused(Refusal.NO_CAPACITY, ref + " is DRAINING"));
        }
        var ledger = new ResourceLedger(context.state(), context.position().timeMillis());
        if (ledger.isAtLimit(stage) || !ledger.fits(command.task(), ref, command.preempted())) {
            String why = ledger.isAtLimit(stage) ? "its stage is at maxTasks" : ref + " lacks free resources";
            return Optional.of(CommandContext.refused(Refusal.NO_CAPACITY, command.task() + " must wait: " + why));
        }
        int live = worker.get().live().size();
        return live - command.preempted().size() < worker.get().capacity()
                ? Optional.empty()
                : Optional.of(CommandContext.refused(
                        Refusal.NO_CAPACITY, ref + " is at capacity with " + live + " attempts"));
    }

    /**
     * Keeps the cleanup on the worker where a stopped PLAN attempt may still be running. Otherwise:
     *
     * <ol>
     *   <li>A job is cancelled while its planner runs on w1.
     *   <li>The ABORT task runs on w2, finds no staging directory, and commits.
     *   <li>The planner creates the staging directory before it stops, and nothing removes it.
     * </ol>
     */
    private static Optional<Reply> checkCleanupWorker(CommandContext context, Job job, Command.AssignAttempt command) {
        if (command.task().kind() != TaskKind.ABORT) {
            return Optional.empty();
        }
        return CleanupPlacement.requiredWorker(context.state(), job)
                .filter(only -> !only.equals(command.worker()))
                .map(only -> CommandContext.refused(
                        Refusal.NOT_READY,
                        command.task() + " must run on " + only + ", where a PLAN attempt may not have ended yet"));
    }

    static Reply start(CommandContext context, Command.StartAttempt command) {
        return withOwnedAttempt(context, command.attempt(), command.worker(), attempt -> {
            if (attempt.state() == AttemptState.RUNNING || attempt.state() == AttemptState.COMMITTED) {
                return CommandContext.accepted();
            }
            return ifLive(context, attempt, () -> context.emit(new Event.AttemptStarted(command.attempt())));
        });
    }

    static Reply fail(CommandContext context, Command.FailAttempt command) {
        return withOwnedAttempt(context, command.attempt(), command.worker(), attempt -> {
            boolean isDuplicate = attempt.state() == AttemptState.FAILED
                    || attempt.failure().equals(Optional.of(Failure.Kind.EXECUTOR_LOST));
            if (isDuplicate) {
                return CommandContext.accepted();
            }
            return ifLive(context, attempt, () -> {
                RecordedFailure failure =
                        FetchFailureDecisions.reclassify(context, attempt, RecordedFailure.of(command.failure()));
                if (failure.kind() == Failure.Kind.EXECUTOR_LOST) {
                    context.emit(new Event.AttemptSuspected(command.attempt(), failure));
                    JobTermination.retryOrFail(context, attempt, RetryReason.ATTEMPT_LOST, failure.cause());
                } else if (DiskDecisions.holdsForStorage(context, attempt, command.failure())) {
                    context.emit(new Event.AttemptFailed(command.attempt(), failure));
                    JobTermination.hold(context, attempt, failure);
                } else {
                    context.emit(new Event.AttemptFailed(command.attempt(), failure));
                    JobTermination.retryOrFail(
                            context, attempt, RecordSkipping.afterFailure(context, attempt, failure));
                }
            });
        });
    }

    /**
     * The leader only reports how long the attempt was idle. The job's own timeout decides whether that is too long.
     *
     * <p>The timeout also applies to a PUBLISH attempt. Otherwise storage that hangs would hold the job and a slot
     * forever.
     */
    static Reply timeOut(CommandContext context, Command.TimeOutAttempt command) {
        TaskKind kind = command.attempt().task().kind();
        return withOwnedAttempt(context, command.attempt(), command.worker(), attempt -> {
            Job job = context.job(command.attempt().task());
            long timeoutMillis = job.spec().options().timeoutMillis(kind);
            if (timeoutMillis == 0 || command.silentMillis() < timeoutMillis) {
                return CommandContext.refused(
                        Refusal.INVALID,
                        command.attempt() + " was idle for " + command.silentMillis()
                                + " ms, but the attempt timeout of " + job + " is "
                                + (timeoutMillis == 0 ? "disabled" : timeoutMillis + " ms"));
            }
            return ifLive(context, attempt, () -> {
                RecordedFailure failure = new RecordedFailure(
                        Failure.Kind.TIMED_OUT,
                        new Cause.TimedOut(kind, command.worker().worker(), command.silentMillis(), timeoutMillis),
                        Limits.truncateStart(command.logTail(), Limits.LOST_LOG_LENGTH));
                context.emit(new Event.AttemptFailed(command.attempt(), failure));
                JobTermination.retryOrFail(context, attempt, failure);
            });
        });
    }

    /**
     * A task whose executor was killed because of another attempt spends no budget, and runs alone next. Otherwise:
     *
     * <ol>
     *   <li>An attempt is preempted and ignores the interruption, so its worker kills the job's executor.
     *   <li>The job's oldest attempt dies with that executor, and starts again in the next one.
     *   <li>Each later preemption does the same. The task never finishes, and finally fails its job.
     * </ol>
     */
    static Reply release(CommandContext context, Command.ReleaseAttempt command) {
        return withOwnedAttempt(context, command.attempt(), command.worker(), attempt -> {
            if (attempt.state() == AttemptState.STOPPED) {
                return CommandContext.accepted();
            }
            return ifLive(context, attempt, () -> {
                Cause cause = new Cause.Released(command.reason());
                StopCause kind = command.isExecutorKilled() ? StopCause.EXECUTOR_KILLED : StopCause.RELEASED;
                context.emit(new Event.AttemptStopped(command.attempt(), kind, cause));
                JobTermination.retryOrFail(context, attempt, RetryReason.ATTEMPT_RELEASED, cause);
            });
        });
    }

    /**
     * Applies {@code then} to the attempt if it exists and belongs to {@code worker}. Otherwise returns a refusal.
     *
     * <p>The epoch must match too, unless the attempt is committed. Otherwise:
     *
     * <ol>
     *   <li>w1 is paused and fenced in epoch 1, and a new process registers as w1 in epoch 2.
     *   <li>A late command that still names epoch 1 ends an attempt that the new process is running.
     * </ol>
     */
    static Reply withOwnedAttempt(
            CommandContext context, AttemptId id, WorkerRef worker, Function<Attempt, Reply> then) {
        if (context.state().step(id.task().step()).isEmpty()) {
            return JobDecisions.unknown(id.task().step().value());
        }
        Optional<Attempt> attempt = context.state().attempt(id);
        if (attempt.isEmpty()) {
            boolean was = context.state()
                    .task(id.task())
                    .filter(task -> id.number() < task.started())
                    .isPresent();
            return was
                    ? CommandContext.refused(Refusal.NOT_LIVE, id + " has ended and is no longer retained")
                    : unknown(id);
        }
        WorkerRef owner = attempt.get().worker();
        if (!owner.worker().equals(worker.worker())) {
            return CommandContext.refused(Refusal.INVALID, id + " belongs to " + owner + ", not to " + worker);
        }
        // A worker that returns after being fenced resends its unacknowledged commits. If such a commit was accepted
        // earlier, it must be accepted again. Otherwise the worker would delete an output that is still in use.
        if (!owner.equals(worker) && attempt.get().state() != AttemptState.COMMITTED) {
            return context.state().trusted(worker).isPresent()
                    ? CommandContext.refused(Refusal.NOT_LIVE, id + " was lost with " + owner)
                    : WorkerDecisions.stale(worker);
        }
        return then.apply(attempt.get());
    }

    /** Runs {@code then} and accepts the command if the attempt is live. Otherwise returns a refusal. */
    static Reply ifLive(CommandContext context, Attempt attempt, Runnable then) {
        if (!attempt.isLive()) {
            return notLive(context, attempt);
        }
        then.run();
        return CommandContext.accepted();
    }

    static Reply notLive(CommandContext context, Attempt attempt) {
        if (context.state().trusted(attempt.worker()).isEmpty()) {
            return WorkerDecisions.stale(attempt.worker());
        }

        return CommandContext.refused(Refusal.NOT_LIVE, attempt + " is " + attempt.state());
    }

    static Reply unknown(AttemptId attempt) {
        return CommandContext.refused(Refusal.UNKNOWN_ATTEMPT, "there is no attempt " + attempt);
    }
}
