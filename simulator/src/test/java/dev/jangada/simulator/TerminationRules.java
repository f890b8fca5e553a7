package dev.jangada.simulator;

import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.command.Command;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.state.Job;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;

/** The part of {@link CommandRules} that checks the final state of a stopped job. */
final class TerminationRules {
    private TerminationRules() {}

    /** Throws a {@link Violation} if the job's final state does not match the result of its cleanup. */
    static void check(Event.JobStateChanged moved, Command command, Job job) {
        if (!moved.to().isEnded() || job.stage(TaskKind.ABORT).isEmpty()) {
            return;
        }
        boolean isForced = command instanceof Command.CancelJob cancel && cancel.isForced();
        SimCheck.CLEANUP_IS_TRIED.require(
                isForced || job.stage(TaskKind.ABORT).orElseThrow().state(0) != TaskState.DROPPED,
                job + " has skipped its cleanup at " + command);
        boolean mayHavePublished =
                job.task(new TaskId(job.id(), TaskKind.PUBLISH, 0)).isPresent();
        boolean warns =
                job.failureCause().filter(FailureCause::isOutcomeUnknown).isPresent();
        boolean succeeded = moved.to() == JobState.SUCCEEDED;
        boolean isTrue = command instanceof Command.CommitAttempt commit
                        && commit.result() instanceof AttemptResult.Cleaned found
                ? !warns && succeeded == (mayHavePublished && found.isPublished())
                : !succeeded && warns == mayHavePublished;
        SimCheck.OUTCOME_IS_TRUE.require(isTrue, job + " is " + moved.to() + " after " + command);
    }
}
