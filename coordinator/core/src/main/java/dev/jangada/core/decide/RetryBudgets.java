package dev.jangada.core.decide;

import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.report.Failure;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Task;
import java.util.Optional;

/** Computes how often a task may fail or be lost before its job fails. */
final class RetryBudgets {
    /** Publishing gets more retries than the job's options allow, because all of the job's work is already done. */
    private static final int PUBLISH_FAILURES = 20;

    private static final int PUBLISH_LOSSES = 100;

    /** A record is skipped after two failures, so a job that skips records must survive two. */
    private static final int MIN_FAILURES_WHEN_SKIPPING = 3;

    private RetryBudgets() {}

    static int failureBudget(Job job, TaskKind kind) {
        int given = job.spec().options().failureBudget();
        if (job.spec().options().skippableRecords() > 0) {
            given = Math.max(given, MIN_FAILURES_WHEN_SKIPPING);
        }
        return kind == TaskKind.PUBLISH ? Math.max(given, PUBLISH_FAILURES) : given;
    }

    static int lossBudget(Job job, TaskKind kind) {
        int given = job.spec().options().lossBudget();
        return kind == TaskKind.PUBLISH ? Math.max(given, PUBLISH_LOSSES) : given;
    }

    /** Returns the job's failure cause if the attempt {@code last} has exhausted one of its task's budgets. */
    static Optional<FailureCause> checkExhausted(Job job, TaskKind kind, Attempt last, Cause why) {
        Task task = last.task();
        // A publisher that hangs holds a slot for the whole timeout, so it does not get the larger budget.
        boolean hangs = kind == TaskKind.PUBLISH && last.failure().equals(Optional.of(Failure.Kind.TIMED_OUT));
        int failures = hangs ? job.spec().options().failureBudget() : failureBudget(job, kind);
        if (task.failures() >= failures) {
            return Optional.of(failureCause(StopReason.Limit.FAILURE_BUDGET_SPENT, last, task.failures(), why));
        }
        int losses = lossBudget(job, kind);
        if (task.losses() >= losses || task.releases() >= losses) {
            int count = Math.max(task.losses(), task.releases());
            return Optional.of(failureCause(StopReason.Limit.LOSS_BUDGET_SPENT, last, count, why));
        }
        return Optional.empty();
    }

    static FailureCause failureCause(StopReason.Limit limit, Attempt attempt, int count, Cause cause) {
        return FailureCause.of(new StopReason.TaskFailed(limit, attempt.id(), attempt.worker(), count, cause));
    }
}
