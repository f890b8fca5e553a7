package dev.jangada.core.decide;

import dev.jangada.core.Command;
import dev.jangada.core.Failure;
import dev.jangada.core.FetchErrorKind;
import dev.jangada.core.LogFormat;
import dev.jangada.core.Refusal;
import dev.jangada.core.Reply;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.AttemptState;
import dev.jangada.core.state.Event;
import dev.jangada.core.state.FetchFailure;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.JobState;
import dev.jangada.core.state.Limits;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import dev.jangada.core.state.WorkerState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Attributes a failed read of a map output to its reader or its holder. Missing and corrupt outputs are lost at once. A
 * holder that could not be reached keeps its outputs until a second worker misses it too, or nobody else could try;
 * then all that it holds of the job is lost. A reader that alone misses several holders is itself at fault. No
 * second worker is needed if the leader knows that the holder is cut off.
 */
final class FetchFaults {
    /** Holders that a reader must miss alone to be at fault. */
    private static final int SEVERAL = 2;

    private FetchFaults() {}

    static Reply report(CommandContext turn, Command.ReportOutputLost command) {
        if (CheckpointDecisions.isAbout(turn, command)) {
            return CheckpointDecisions.unreadable(turn, command);
        }
        TaskId reader = command.reader().task();
        TaskId map = command.lost().task();
        boolean isOfItsStep = reader.kind() == TaskKind.REDUCE
                && map.kind() == TaskKind.MAP
                && map.job().equals(reader.job());
        if (!isOfItsStep && !mayReadResult(turn, reader, map)) {
            return CommandContext.refused(
                    Refusal.INVALID,
                    command.reader() + " can't read " + command.lost()
                            + ": only a reduce attempt reads, and map outputs of its own job");
        }
        return AttemptDecisions.owned(
                turn,
                command.reader(),
                command.worker(),
                attempt -> attempt.isLive() ? report(turn, command, attempt) : AttemptDecisions.notLive(turn, attempt));
    }

    /** Whether {@code part} is of a result that the reader's step may read, in whatever task it does. */
    private static boolean mayReadResult(CommandContext turn, TaskId reader, TaskId part) {
        return turn.state()
                .job(reader.job())
                .flatMap(step -> step.steps().place())
                .filter(place -> place.reads().contains(part.job()))
                .flatMap(place -> turn.state().job(part.job()))
                .filter(result -> StepResult.madeBy(result) == part.kind())
                .isPresent();
    }

    private static Reply report(CommandContext turn, Command.ReportOutputLost command, Attempt reader) {
        Job job = turn.state().job(command.lost().task().job()).orElseThrow();
        Optional<Attempt> found = job.attempt(command.lost());
        if (found.isEmpty()) {
            return AttemptDecisions.unknown(command.lost());
        }
        Attempt output = found.get();
        if (output.state() == AttemptState.OUTPUT_LOST) {
            return CommandContext.accepted();
        }
        if (!output.keepsRunFile()) {
            return CommandContext.refused(
                    Refusal.NOT_LIVE, output + " is " + output.state() + ": it has no output to lose");
        }
        if (command.trouble() == FetchErrorKind.UNREACHABLE) {
            unreachable(turn, job, reader, output.worker(), command.cause());
        } else if (command.trouble() == FetchErrorKind.CUT_OFF && turn.format() >= LogFormat.V8) {
            String cause = "its holder " + output.worker() + " is cut off from " + command.worker() + ", reported by "
                    + command.reader() + ": " + command.cause();
            loseHolder(turn, job, output.worker(), cause);
        } else {
            String cause = "reported by " + command.reader() + " on " + command.worker() + ": " + command.cause();
            cause = Limits.cut(cause, Limits.REASON_LENGTH);
            if (job.steps().isRead()) {
                StepDecisions.goBack(turn, output, cause);
            } else {
                List<Integer> maps = List.of(command.lost().task().index());
                Losses.outputsLost(turn, job, output.worker(), maps, cause);
            }
        }
        return CommandContext.accepted();
    }

    /** {@code job} is the step whose output could not be read: that of the reader, or one before. */
    private static void unreachable(CommandContext turn, Job job, Attempt reader, WorkerRef holder, String why) {
        Job step = turn.state().job(reader.id().task().job()).orElseThrow();
        turn.emit(new Event.HolderUnreached(step.id(), reader.worker(), holder));
        List<WorkerRef> witnesses = witnesses(step, holder);
        boolean isAgreed = witnesses.size() > 1;
        if (!isAgreed && somebodyElseCouldTry(turn, reader)) {
            return;
        }
        String who = isAgreed
                ? witnesses.stream().map(WorkerRef::toString).collect(Collectors.joining(" and "))
                : reader.worker() + ", and nobody else could try";
        String cause = "its holder " + holder + " could not be reached by " + who + ", last reported by " + reader.id()
                + ": " + why;
        loseHolder(turn, job, holder, cause);
    }

    private static void loseHolder(CommandContext turn, Job job, WorkerRef holder, String cause) {
        String told = Limits.cut(cause, Limits.REASON_LENGTH);
        StepLosses.ofHolder(turn, job, holder, told);
        if (job.state() == JobState.RUNNING) {
            Losses.outputsLost(turn, job, holder, Losses.outputsOn(job, holder), told);
        }
    }

    /** The workers that missed the holder, without those that are themselves at fault. */
    private static List<WorkerRef> witnesses(Job job, WorkerRef holder) {
        List<WorkerRef> witnesses = new ArrayList<>();
        for (FetchFailure failure : job.unreached()) {
            if (failure.holder().equals(holder)
                    && missedAlone(job, failure.reader()).size() < SEVERAL) {
                witnesses.add(failure.reader());
            }
        }
        return witnesses;
    }

    /** The holders that this reader missed and no other. */
    private static Set<WorkerRef> missedAlone(Job job, WorkerRef reader) {
        Set<WorkerRef> missed = new LinkedHashSet<>();
        for (FetchFailure failure : job.unreached()) {
            if (failure.reader().equals(reader)) {
                missed.add(failure.holder());
            }
        }
        for (FetchFailure failure : job.unreached()) {
            if (!failure.reader().equals(reader)) {
                missed.remove(failure.holder());
            }
        }
        return missed;
    }

    /** Whether a worker that takes tasks has not failed the reader's task yet. */
    private static boolean somebodyElseCouldTry(CommandContext turn, Attempt reader) {
        for (Worker worker : turn.state().workers()) {
            if (worker.state() == WorkerState.ACTIVE
                    && !worker.id().equals(reader.worker().worker())
                    && !hasFailedOn(reader.task(), worker.id())) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasFailedOn(Task task, WorkerId worker) {
        return task.attempts().stream()
                .anyMatch(attempt -> attempt.state() == AttemptState.FAILED
                        && attempt.worker().worker().equals(worker));
    }

    /** The failure as it counts: that of a reader which reaches nobody is its worker's, not the holders'. */
    static Failure judged(CommandContext turn, Attempt reader, Failure failure) {
        if (failure.kind() != Failure.Kind.FETCH) {
            return failure;
        }
        Job job = turn.state().job(reader.id().task().job()).orElseThrow();
        Set<WorkerRef> missed = missedAlone(job, reader.worker());
        if (missed.size() < SEVERAL) {
            return failure;
        }
        String message = "worker " + reader.worker() + " alone could not reach " + missed.size()
                + " holders of map outputs, so the fault is taken to be its own: " + failure.message();
        return new Failure(Failure.Kind.ENVIRONMENT, message, failure.logTail());
    }
}
