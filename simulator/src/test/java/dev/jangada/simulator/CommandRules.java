package dev.jangada.simulator;

import dev.jangada.core.AttemptId;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Invariants;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Checks each decision by comparing the state before and after it, without using the core's decision code. The rules
 * hold for any command, because the core must not rely on the leader proposing sensible ones.
 */
public final class CommandRules {
    private CommandRules() {}

    /** The parts of the state before a decision that the rules need. */
    public static final class Before {
        private final long timeMillis;
        private final Optional<AttemptId> winner;
        private final boolean isSuperseded;
        private final boolean isLive;
        private final boolean isTrusted;
        private final int failures;
        private final int losses;
        private final StepRules steps;
        private final Map<JobId, JobState> jobs = new TreeMap<>(Comparator.comparing(JobId::value));

        /** Captures {@code state} just before {@code command} is applied. */
        public Before(ClusterState state, Command command) {
            timeMillis = state.timeMillis();
            steps = new StepRules(state);
            winner = command instanceof Command.CommitAttempt commit ? winner(state, commit) : Optional.empty();
            isSuperseded = command instanceof Command.RegisterWorker register && isSuperseded(state, register);
            state.jobs().forEach(job -> jobs.put(job.id(), job.state()));
            failures = sum(state, Task::failures);
            losses = sum(state, Task::losses);
            WorkerRef sender = ShadowState.sender(command);
            isTrusted = sender == null || state.trusted(sender).isPresent();
            isLive = command instanceof Command.ForgetJob forget
                    && state.job(forget.job()).filter(job -> !job.isEnded()).isPresent();
        }

        private static Optional<AttemptId> winner(ClusterState state, Command.CommitAttempt commit) {
            TaskId task = commit.attempt().task();
            return state.task(task)
                    .flatMap(Task::committed)
                    .filter(won -> won.worker().worker().equals(commit.worker().worker()))
                    .map(Attempt::id);
        }

        private static boolean isSuperseded(ClusterState state, Command.RegisterWorker command) {
            return state.worker(command.worker())
                    .filter(worker -> !worker.incarnation().equals(command.incarnation()))
                    .filter(worker -> worker.wasSuperseded(command.incarnation()))
                    .isPresent();
        }
    }

    /** Throws a {@link Violation} if {@code decision} breaks a rule. {@code state} is the state after the decision. */
    public static void check(
            Before before, EntryPosition position, Command command, Decision decision, ClusterState state) {
        try {
            Invariants.check(state);
        } catch (RuntimeException e) {
            throw new Violation(SimCheck.INVARIANTS, command + ": " + e.getMessage(), e);
        }
        SimCheck.TIME_IS_MONOTONIC.require(state.timeMillis() >= before.timeMillis, "the time decreased at " + command);
        SimCheck.TIME_IS_MONOTONIC.require(
                decision.events().isEmpty() || state.timeMillis() >= position.timeMillis(),
                "the time did not advance at " + command);
        SimCheck.STALE_EPOCH_REFUSED.require(
                before.isTrusted || decision.events().isEmpty(), command + " was accepted");
        SimCheck.ACKNOWLEDGED_IS_KEPT.require(
                !before.isLive || decision.events().isEmpty(), command + " removed a live job");
        SimCheck.SUPERSEDED_STAYS_OUT.require(
                !before.isSuperseded
                        || (decision.reply() instanceof Reply.Refused refused && refused.code() == Refusal.SUPERSEDED),
                command + " was accepted from a replaced process");
        if (command instanceof Command.CommitAttempt commit && before.winner.equals(Optional.of(commit.attempt()))) {
            SimCheck.ACCEPTED_STAYS_ACCEPTED.require(
                    decision.reply() instanceof Reply.Accepted,
                    commit.attempt() + " was committed, but a resend got " + decision.reply());
        }
        count(before, decision, state);
        before.steps.check(decision, state);
        for (Job job : state.jobs()) {
            moved(before.jobs.getOrDefault(job.id(), JobState.SUBMITTED), job);
        }
        for (Event event : decision.events()) {
            check(event, command, decision, state);
        }
    }

    private static int sum(ClusterState state, ToIntFunction<Task> of) {
        int sum = 0;
        for (Job job : state.jobs()) {
            for (Stage stage : job.allStages()) {
                for (int i = 0; i < stage.size(); i++) {
                    sum += stage.task(i).map(of::applyAsInt).orElse(0);
                }
            }
        }
        return sum;
    }

    /** Checks that each ended attempt counts against the correct budget. */
    private static void count(Before before, Decision decision, ClusterState state) {
        int failures = before.failures;
        int losses = before.losses;
        for (Event event : decision.events()) {
            if (event instanceof Event.AttemptFailed failed) {
                Failure.Kind kind = failed.failure().kind();
                boolean isLoss = kind == Failure.Kind.FETCH || kind == Failure.Kind.UNSHARED;
                failures += isLoss ? 0 : 1;
                losses += isLoss ? 1 : 0;
            } else if (event instanceof Event.AttemptLost || event instanceof Event.AttemptSuspected) {
                losses++;
            } else if (event instanceof Event.MapOutputsLost lost) {
                losses += lost.maps().size();
            } else if (event instanceof Event.ReduceOutputsLost lost) {
                losses += lost.reduces().size();
            } else if (event instanceof Event.RecordSkipped skipped) {
                failures -= skipped.forgiven();
            } else if (event instanceof Event.JobForgotten
                    || event instanceof Event.ResultReleased
                    || (event instanceof Event.StepEnded ended && ended.state() == StepState.DISCARDED)) {
                return; // The tasks were removed, so the sums cannot be compared.
            }
        }
        SimCheck.LOSS_SPARES_FAILURE_BUDGET.require(
                sum(state, Task::failures) == failures && sum(state, Task::losses) == losses,
                "failures and losses are counted wrong: " + decision);
    }

    private static void check(Event event, Command command, Decision decision, ClusterState state) {
        if (event instanceof Event.AttemptAssigned assigned) {
            assigned(assigned, state);
        } else if (event instanceof Event.AttemptFailed failed) {
            failed(failed, command, state);
        } else if (event instanceof Event.AttemptSuspected suspected) {
            TaskId task = suspected.attempt().task();
            boolean isAlone = state.task(task)
                    .filter(known -> known.restrictions().runsAlone())
                    .isPresent();
            SimCheck.SUSPECTS_ARE_ALONE.require(isAlone, task + " is suspected of a crash but may share an executor");
        } else if (event instanceof Event.TaskRequeued requeued) {
            requeued(requeued, state);
        } else if (event instanceof Event.JobStateChanged moved) {
            moved.failureCause().ifPresent(failureCause -> judge(moved.job(), failureCause, state));
            state.job(moved.job()).ifPresent(job -> TerminationRules.check(moved, command, job));
        } else if (event instanceof Event.MapOutputsLost lost) {
            lost(lost, command, decision, state);
        }
    }

    private static void moved(JobState from, Job job) {
        JobState to = job.state();
        SimCheck.TERMINAL_IS_FINAL.require(!from.isEnded() || to == from, job + " was " + from + " and is " + to);
        boolean mayHaveLeft = job.counts().started() > 0 && job.spec().output().isPresent();
        boolean isTried = job.stage(TaskKind.ABORT)
                .map(stage -> stage.state(0))
                .filter(abort ->
                        abort == TaskState.COMMITTED || abort == TaskState.FAILED || abort == TaskState.DROPPED)
                .isPresent();
        SimCheck.CLEANUP_IS_TRIED.require(
                !to.isEnded() || to == JobState.SUCCEEDED || !mayHaveLeft || isTried,
                job + " has ended without a cleanup");
    }

    private static void assigned(Event.AttemptAssigned event, ClusterState state) {
        Worker worker = state.worker(event.worker().worker()).orElseThrow();
        boolean takes = worker.state() == WorkerState.ACTIVE;
        SimCheck.DRAINED_GETS_NO_WORK.require(takes, event.attempt() + " goes to " + worker + ", " + worker.state());
        TaskId id = event.attempt().task();
        Task task = state.job(id.job()).flatMap(job -> job.task(id)).orElseThrow();
        int live = task.liveAttempts().size();
        SimCheck.ONE_SPECULATIVE_ATTEMPT.require(
                live == (event.isSpeculative() ? 2 : 1), id + " has " + live + " live attempts");
        if (id.kind() == TaskKind.ABORT) {
            cleansUp(event, state);
        }
        int places = worker.profile().slots() * Limits.ATTEMPTS_PER_SLOT;
        SimCheck.DRAINED_GETS_NO_WORK.require(worker.live().size() <= places, worker + " holds too many attempts");
    }

    private static void cleansUp(Event.AttemptAssigned event, ClusterState state) {
        Job job = state.job(event.attempt().task().job()).orElseThrow();
        Set<WorkerRef> planners = new HashSet<>();
        attempts(job, TaskKind.PLAN).stream()
                .filter(plan -> plan.state() == AttemptState.STOPPED
                        || plan.failure().equals(Optional.of(Failure.Kind.TIMED_OUT)))
                .map(Attempt::worker)
                .filter(ref -> state.trusted(ref)
                        .filter(worker -> worker.state() == WorkerState.ACTIVE)
                        .isPresent())
                .forEach(planners::add);
        attempts(job, TaskKind.ABORT).stream()
                .filter(abort -> abort.state() == AttemptState.FAILED)
                .map(Attempt::worker)
                .forEach(planners::remove);
        SimCheck.CLEANED_STAYS_CLEAN.require(
                planners.isEmpty() || planners.contains(event.worker()),
                event.attempt() + " goes to " + event.worker() + ", although " + planners + " may still plan");
    }

    private static List<Attempt> attempts(Job job, TaskKind kind) {
        return job.task(new TaskId(job.id(), kind, 0)).map(Task::attempts).orElse(List.of());
    }

    private static void failed(Event.AttemptFailed event, Command command, ClusterState state) {
        TaskId id = event.attempt().task();
        Job job = state.job(id.job()).orElseThrow();
        if (command instanceof Command.TimeOutAttempt timeOut) {
            long timeoutMillis = job.spec().options().timeoutMillis(id.kind());
            SimCheck.TIMEOUTS_ARE_RESPECTED.require(
                    timeoutMillis > 0 && timeOut.silentMillis() >= timeoutMillis,
                    event.attempt() + " timed out after " + timeOut.silentMillis() + " ms of " + timeoutMillis);
        }
        if (event.failure().kind() == Failure.Kind.FETCH) {
            WorkerRef reader = job.attempt(event.attempt()).map(Attempt::worker).orElseThrow();
            Step step = job.step(id.step()).orElseThrow();
            long missed = step.fetchFailures().stream()
                    .filter(each -> each.reader().equals(reader))
                    .filter(each -> step.fetchFailures().stream()
                            .noneMatch(other -> other.holder().equals(each.holder())
                                    && !other.reader().equals(reader)))
                    .count();
            SimCheck.BLAME_IS_RIGHT.require(
                    missed < 2,
                    reader + " is the only reader that cannot reach " + missed + " holders, but is not blamed");
        }
    }

    private static void requeued(Event.TaskRequeued event, ClusterState state) {
        TaskId id = event.task();
        Optional<Step> found = state.step(id.step());
        if (found.isEmpty()) {
            return; // The step was rolled back in the same decision.
        }
        Job job = found.get().job();
        Task task = job.task(id).orElseThrow();
        JobSpec.Options options = job.spec().options();
        boolean isPatient = id.kind() == TaskKind.PUBLISH;
        int failures = Math.max(options.failureBudget(), isPatient ? 20 : options.skippableRecords() > 0 ? 3 : 0);
        int losses = Math.max(options.lossBudget(), isPatient ? 100 : 0);
        boolean isEnd = event.reason() == RetryReason.CONSUMED_LOST_OUTPUT;
        SimCheck.BUDGETS_ARE_KEPT.require(
                isEnd || (task.failures() < failures && task.losses() < losses),
                id + " is retried after " + task.failures() + " failures and " + task.losses() + " losses");
    }

    private static void judge(JobId id, FailureCause failureCause, ClusterState state) {
        Job job = state.job(id).orElseThrow();
        failureCause.task().ifPresent(task -> {
            if (task.limit() == StopReason.Limit.RESULTS_LOST) {
                SimCheck.BUDGETS_ARE_KEPT.require(
                        task.count() >= job.spec().options().lossBudget(),
                        id + " fails after it was rolled back " + task.count() + " times");
            }
            if (task.limit() == StopReason.Limit.FAILURE_BUDGET_SPENT) {
                SimCheck.BUDGETS_ARE_KEPT.require(
                        task.count() >= job.spec().options().failureBudget(),
                        id + " fails after " + task.count() + " failures");
            }
        });
        if (!(failureCause.reason() instanceof StopReason.DeadlinePassed)) {
            return;
        }
        long deadline = job.spec().options().deadlineMillis();
        SimCheck.TIMEOUTS_ARE_RESPECTED.require(
                deadline > 0 && state.timeMillis() - job.submittedMillis() >= deadline,
                id + " expired although its deadline is " + deadline + " ms");
    }

    /**
     * Checks that a holder's outputs are lost together, and that one report is not enough while another worker could
     * try.
     */
    private static void lost(Event.MapOutputsLost event, Command command, Decision decision, ClusterState state) {
        boolean isCutOff =
                command instanceof Command.ReportOutputLost report && report.errorKind() == FetchErrorKind.CUT_OFF;
        boolean isOne = !isCutOff
                && command instanceof Command.ReportOutputLost report
                && report.errorKind() != FetchErrorKind.UNREACHABLE;
        if (isOne) {
            return;
        }
        Step step = state.step(event.step()).orElseThrow();
        boolean keeps = step.stage(TaskKind.MAP).isPresent()
                && step.needsMapOutputs()
                && state.worker(event.holder().worker())
                                .map(worker -> worker.neededOutputs(event.step()))
                                .orElse(0)
                        > 0;
        SimCheck.LOST_TOGETHER.require(!keeps, event.holder() + " is lost but still has outputs of " + event.step());
        if (!isCutOff && command instanceof Command.ReportOutputLost report && step.needsMapOutputs()) {
            WorkerId reader = report.worker().worker();
            long witnesses = step.fetchFailures().stream()
                    .filter(each -> each.holder().equals(event.holder()))
                    .count();
            Optional<Task> task = state.task(report.reader().task());
            boolean couldTry = state.workers().stream()
                    .anyMatch(worker -> worker.state() == WorkerState.ACTIVE
                            && !worker.id().equals(reader)
                            && task.stream()
                                    .flatMap(known -> known.attempts().stream())
                                    .noneMatch(
                                            attempt -> attempt.worker().worker().equals(worker.id())));
            SimCheck.BLAME_IS_RIGHT.require(
                    witnesses > 1 || !couldTry,
                    event.holder() + " is blamed by " + reader + " alone: " + decision.reply());
        }
    }

    private static void require(boolean holds, SimCheck check, String message) {
        check.require(holds, message);
    }
}
