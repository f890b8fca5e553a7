package dev.jangada.core.decide;

import dev.jangada.core.Failure;
import dev.jangada.core.TaskKind;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.FailureCause;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Task;
import java.util.Optional;

/** Bounds the number of failures of a task before its job fails. */
final class Budgets {
    /** A finished job is worth more patience than its options say: all that is left is to make it visible. */
    private static final int PUBLISH_FAILURES = 20;

    private static final int PUBLISH_LOSSES = 100;

    /** A record is skipped after two failures at it, so a job that skips records survives two. */
    private static final int LEAST_TO_SKIP = 3;

    private Budgets() {}

    static int failures(Job job, TaskKind kind) {
        int given = job.spec().options().failureBudget();
        if (job.spec().options().skippableRecords() > 0) {
            given = Math.max(given, LEAST_TO_SKIP);
        }
        return kind == TaskKind.PUBLISH ? Math.max(given, PUBLISH_FAILURES) : given;
    }

    static int losses(Job job, TaskKind kind) {
        int given = job.spec().options().lossBudget();
        return kind == TaskKind.PUBLISH ? Math.max(given, PUBLISH_LOSSES) : given;
    }

    /** The verdict if a budget of the task is spent by {@code last}, its last attempt. */
    static Optional<FailureCause> spent(Job job, TaskKind kind, Attempt last, String why) {
        Task task = last.task();
        // A publisher that hangs holds a slot for the whole timeout, so it does not get the larger budget.
        boolean hangs = kind == TaskKind.PUBLISH && last.failure().equals(Optional.of(Failure.Kind.TIMED_OUT));
        int failures = hangs ? job.spec().options().failureBudget() : failures(job, kind);
        if (task.failures() >= failures) {
            return Optional.of(verdict(FailureCause.Kind.FAILURE_BUDGET_SPENT, last, task.failures(), why));
        }
        int losses = losses(job, kind);
        if (task.losses() >= losses || task.releases() >= losses) {
            int count = Math.max(task.losses(), task.releases());
            return Optional.of(verdict(FailureCause.Kind.LOSS_BUDGET_SPENT, last, count, why));
        }
        return Optional.empty();
    }

    static FailureCause verdict(FailureCause.Kind kind, Attempt attempt, int count, String message) {
        return new FailureCause(kind, Optional.of(attempt.id()), Optional.of(attempt.worker()), count, message, "");
    }
}
