package dev.jangada.core.decide;

import dev.jangada.core.AttemptId;
import dev.jangada.core.AttemptResult;
import dev.jangada.core.AttemptStatistics;
import dev.jangada.core.Blob;
import dev.jangada.core.Command;
import dev.jangada.core.LogFormat;
import dev.jangada.core.NextStep;
import dev.jangada.core.Refusal;
import dev.jangada.core.Reply;
import dev.jangada.core.StepLabel;
import dev.jangada.core.TaskKind;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.AttemptState;
import dev.jangada.core.state.Event;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.JobState;
import dev.jangada.core.state.Limits;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.StopCause;
import dev.jangada.core.state.TaskState;
import java.util.List;
import java.util.Optional;

/** Attempts that bring back a result, and the way of a job from stage to stage. */
final class CommitDecisions {
    private CommitDecisions() {}

    /** A compare-and-set of the task's winner: the first of its live attempts to get here wins. */
    static Reply commit(CommandContext turn, Command.CommitAttempt command) {
        return AttemptDecisions.owned(turn, command.attempt(), command.worker(), attempt -> {
            if (attempt.state() == AttemptState.COMMITTED) {
                return CommandContext.accepted();
            }
            if (!attempt.isLive()) {
                return AttemptDecisions.notLive(turn, attempt);
            }
            Job job = turn.state().job(command.attempt().task().job()).orElseThrow();
            AttemptResult result = agreed(turn, command.result());
            Optional<String> wrong = ResultCheck.wrong(job, command.attempt(), result);
            if (wrong.isPresent()) {
                return CommandContext.refused(Refusal.INVALID, wrong.get());
            }
            if (result instanceof AttemptResult.Planned planned) {
                Optional<Reply> refusal = refusal(turn, job, planned);
                if (refusal.isPresent()) {
                    return refusal.get();
                }
            }
            win(turn, attempt, result, agreed(turn, attempt, command.statistics()));
            goOn(turn, job, command.attempt().task().kind(), result);
            return CommandContext.accepted();
        });
    }

    /** Plans have labels and counters since log format 5. */
    private static AttemptResult agreed(CommandContext turn, AttemptResult result) {
        if (result instanceof AttemptResult.Cleaned && turn.format() < LogFormat.V8) {
            return new AttemptResult.Done();
        }
        if (!(result instanceof AttemptResult.Planned planned)) {
            return result;
        } else if (turn.format() < LogFormat.V5) {
            return new AttemptResult.Planned(planned.plan().labelled(Optional.empty()), planned.next());
        }
        Optional<StepLabel> label = planned.plan()
                .label()
                .map(said -> new StepLabel(
                        Limits.cut(said.call(), Limits.WHERE_LENGTH), said.left(), said.round(), said.mostRounds()));
        return new AttemptResult.Planned(planned.plan().labelled(label), planned.next(), planned.counters());
    }

    private static Optional<Reply> refusal(CommandContext turn, Job job, AttemptResult.Planned planned) {
        Optional<Reply> unfit = StepDecisions.refusal(turn, job, planned);
        long from = planned.next().map(next -> next.from().size()).orElse(0);
        return unfit.isPresent()
                ? unfit
                : StateRoom.refusal(
                        turn,
                        job.spec(),
                        "the plan of " + job,
                        planned.plan().shared().size() + from);
    }

    private static void win(CommandContext turn, Attempt attempt, AttemptResult result, AttemptStatistics statistics) {
        AttemptId id = attempt.id();
        for (Attempt other : List.copyOf(attempt.task().attempts())) {
            if (other.isLive() && !other.equals(attempt)) {
                turn.emit(new Event.AttemptStopped(other.id(), StopCause.LOST_THE_RACE, id + " committed first"));
            }
        }
        if (attempt.state() == AttemptState.ASSIGNED) {
            turn.emit(new Event.AttemptStarted(id));
        }
        turn.emit(new Event.AttemptCommitted(id, result, statistics));
    }

    private static void goOn(CommandContext turn, Job job, TaskKind done, AttemptResult result) {
        switch (done) {
            case PLAN -> {
                AttemptResult.Planned planned = (AttemptResult.Planned) result;
                turn.emit(new Event.JobPlanned(job.id(), planned.plan(), planned.next()));
                turn.emit(new Event.JobMoved(job.id(), JobState.RUNNING, Optional.empty()));
                afterTask(turn, job);
            }
            case MAP, REDUCE -> afterTask(turn, job);
            case PUBLISH -> turn.emit(new Event.JobMoved(job.id(), JobState.SUCCEEDED, Optional.empty()));
            case ABORT -> JobTermination.cleanedUp(turn, job, result);
        }
    }

    /**
     * Opens the reduce stage when every map is committed, and goes on or publishes when every reduce is. A map whose output
     * was lost after every reduce had read it is waited for nevertheless: its counters belong to the result.
     */
    private static void afterTask(CommandContext turn, Job job) {
        if (!job.isCommitted(TaskKind.MAP)) {
            return;
        }
        Stage reduces = job.stage(TaskKind.REDUCE).orElseThrow();
        if (!reduces.isCommitted()) {
            if (reduces.count(TaskState.BLOCKED) > 0) {
                turn.emit(new Event.StageReady(job.id(), TaskKind.REDUCE));
            }
            return;
        }
        Optional<NextStep> next = job.steps().next();
        if (next.isPresent()) {
            StepDecisions.goOn(turn, job, next.get());
        } else if (job.steps().writesCheckpoint()) {
            CheckpointDecisions.complete(turn, job);
        } else {
            publish(turn, job);
        }
    }

    /** The first step publishes for all: the last one succeeds at once, for it has no PUBLISH task. */
    private static void publish(CommandContext turn, Job job) {
        turn.emit(new Event.JobMoved(job.id(), JobState.PUBLISHING, Optional.empty()));
        if (job.isCommitted(TaskKind.PUBLISH)) {
            turn.emit(new Event.JobMoved(job.id(), JobState.SUCCEEDED, Optional.empty()));
        } else {
            turn.emit(new Event.StageReady(job.id(), TaskKind.PUBLISH));
        }
        if (job.steps().isLater()) {
            StepDecisions.releaseReads(turn, job);
            publish(turn, turn.state().firstStep(job));
        }
    }

    static Reply addSplits(CommandContext turn, Command.AddSplits command) {
        if (command.attempt().task().kind() != TaskKind.PLAN) {
            return CommandContext.refused(
                    Refusal.INVALID, command.attempt() + " does not plan: it has no splits to add");
        }
        return AttemptDecisions.owned(turn, command.attempt(), command.worker(), attempt -> {
            if (attempt.state() == AttemptState.COMMITTED) {
                return CommandContext.accepted();
            }
            if (!attempt.isLive()) {
                return AttemptDecisions.notLive(turn, attempt);
            }
            Job job = turn.state().job(command.attempt().task().job()).orElseThrow();
            return addSplits(turn, job, command);
        });
    }

    private static Reply addSplits(CommandContext turn, Job job, Command.AddSplits command) {
        List<Blob> known = job.splits();
        int first = command.firstIndex();
        if (first < 0 || first > known.size()) {
            return CommandContext.refused(
                    Refusal.INVALID, "splits from " + first + " are added, and " + known.size() + " are known");
        }
        int overlap = Math.min(known.size() - first, command.splits().size());
        if (!known.subList(first, first + overlap).equals(command.splits().subList(0, overlap))) {
            return CommandContext.refused(
                    Refusal.INVALID, "splits from " + first + " are added again, and they differ");
        }
        List<Blob> added = command.splits().subList(overlap, command.splits().size());
        long bytes = job.splitBytes();
        for (Blob split : added) {
            bytes += split.size();
        }
        if (known.size() + (long) added.size() > Limits.TASKS_PER_JOB || bytes > Limits.SPLIT_BYTES_PER_JOB) {
            return CommandContext.refused(
                    Refusal.LIMIT,
                    "a job has at most " + Limits.TASKS_PER_JOB + " splits of together " + Limits.SPLIT_BYTES_PER_JOB
                            + " bytes: make splits larger");
        }
        Optional<Reply> tooLarge = StateRoom.refusal(turn, job.spec(), "the plan of " + job, bytes - job.splitBytes());
        if (tooLarge.isPresent()) {
            return tooLarge.get();
        }
        if (!added.isEmpty()) {
            turn.emit(new Event.SplitsAdded(command.attempt(), known.size(), added));
        }
        return CommandContext.accepted();
    }

    /** Masters before format 7 don't see them. No attempt has run for longer than it exists. */
    private static AttemptStatistics agreed(CommandContext turn, Attempt attempt, AttemptStatistics said) {
        if (turn.format() < LogFormat.V7) {
            return AttemptStatistics.NONE;
        }
        long ran = Math.max(0, Math.min(said.runMillis(), turn.stamp().timeMillis() - attempt.assignedMillis()));
        return attempt.id().task().kind() == TaskKind.REDUCE && !said.hotKey().isEmpty()
                ? new AttemptStatistics(
                        ran, Limits.cut(said.hotKey(), Limits.KEY_LENGTH), Math.max(0, said.hotKeyValues()))
                : new AttemptStatistics(ran, "", 0);
    }
}
