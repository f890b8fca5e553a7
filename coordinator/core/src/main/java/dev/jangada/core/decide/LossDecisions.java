package dev.jangada.core.decide;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.LogTail;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Decides the consequences of losing a worker, a map output or a part of a step's result. */
final class LossDecisions {
    private LossDecisions() {}

    /**
     * Invalidates the worker's epoch. Its live attempts and its needed outputs that are not stored are lost in one
     * decision.
     *
     * <p>If the outputs were not lost with the epoch:
     *
     * <ol>
     *   <li>Map 0 commits on w1. Then w1 is fenced, and deletes its files when it registers again.
     *   <li>Map 0 stays committed, so the reduces are sent to a file that no longer exists.
     * </ol>
     *
     * <p>A stored output survives. It is the same attempt with the same bytes, so no reduce has to restart.
     */
    static void fence(CommandContext context, Worker worker, WorkerLoss reason) {
        WorkerRef ref = worker.ref();
        boolean isDeath = WorkerDeaths.isUnannounced(worker, reason);
        context.emit(new Event.WorkerFenced(ref, reason, worker.isSuspected()));
        Cause cause = new Cause.WorkerLost(ref, Cause.Handling.FENCED, reason);
        RecoveryDecisions.releaseUndoneOn(context, ref);
        loseAttempts(context, worker, cause, isDeath, List.of());
        for (Job job : List.copyOf(context.state().liveJobs())) {
            loseOutputs(context, job, worker, output -> true, cause);
        }
    }

    /** Takes the live attempts from a worker that may be dead, and records their log tails. It keeps its outputs. */
    static void suspect(CommandContext context, Worker worker, WorkerLoss reason, List<LogTail> logs) {
        boolean isDeath = WorkerDeaths.isUnannounced(worker, reason);
        context.emit(new Event.WorkerSuspected(worker.ref(), reason));
        Cause cause = new Cause.WorkerLost(worker.ref(), Cause.Handling.SUSPECTED, reason);
        loseAttempts(context, worker, cause, isDeath, logs);
    }

    private static void loseAttempts(
            CommandContext context, Worker worker, Cause cause, boolean isDeath, List<LogTail> logs) {
        boolean wasAlone = worker.live().size() == 1;
        Map<AttemptId, String> tails = new LinkedHashMap<>();
        for (LogTail log : logs) {
            tails.put(log.attempt(), Limits.truncateStart(log.text(), Limits.LOST_LOG_LENGTH));
        }
        for (Attempt attempt : worker.liveById()) {
            // The loss of an earlier attempt in this loop may have failed the job and stopped this attempt.
            if (attempt.isLive()) {
                String tail = tails.getOrDefault(attempt.id(), "");
                TaskId task = attempt.task().id();
                boolean countsDeath = isDeath && WorkerDeaths.countsAgainst(context.job(task), task, wasAlone);
                context.emit(new Event.AttemptLost(attempt.id(), cause, tail, countsDeath));
                JobTermination.retryOrFail(context, attempt, RetryReason.ATTEMPT_LOST, cause);
            }
        }
    }

    /** Loses those of a job's needed outputs that exist only on {@code holder} and that match {@code isGone}. */
    static void loseOutputs(CommandContext context, Job job, Worker holder, Predicate<Attempt> isGone, Cause cause) {
        Predicate<Attempt> isLost = existsOnlyOn(holder.ref()).and(isGone);
        for (Step step : List.copyOf(job.steps())) {
            resultsLost(context, step, isLost, cause);
            List<Integer> maps =
                    holder.neededOutputs(step.id()) > 0 && !step.isResultNeeded() ? maps(step, isLost) : List.of();
            if (!maps.isEmpty()) {
                outputsLost(context, step, holder.ref(), maps, cause);
            }
        }
    }

    static Predicate<Attempt> existsOnlyOn(WorkerRef holder) {
        return output -> output.worker().equals(holder) && !output.isStored();
    }

    /** Returns the maps whose output exists only on {@code holder}. */
    static List<Integer> outputsOn(Step step, WorkerRef holder) {
        return outputsOf(step, holder, false);
    }

    /** Returns the maps that {@code holder} committed: either those whose output is stored, or the others. */
    static List<Integer> outputsOf(Step step, WorkerRef holder, boolean stored) {
        return maps(step, winner -> winner.worker().equals(holder) && winner.isStored() == stored);
    }

    private static List<Integer> maps(Step step, Predicate<Attempt> matches) {
        return StepResult.outputs(step, TaskKind.MAP).stream()
                .filter(matches)
                .map(winner -> winner.task().index())
                .toList();
    }

    /** Handles the loss of one needed output of {@code step}, whether it was stored or not. */
    static void outputLost(CommandContext context, Step step, Attempt output, Cause cause) {
        if (step.isResultNeeded()) {
            StepDecisions.rollBack(context, output, cause);
        } else if (output.task().kind() == TaskKind.REDUCE) {
            rerunReduces(context, step, List.of(output), cause);
        } else {
            outputsLost(context, step, output.worker(), List.of(output.task().index()), cause);
        }
    }

    /**
     * Handles the loss of the committed outputs of {@code maps}, which were on {@code holder} and are still needed.
     *
     * <p>Ready reduces are blocked again. Otherwise they could take all slots and wait there for a map that gets none.
     *
     * <p>A step that was resumed with new code counts as nondeterministic. Otherwise:
     *
     * <ol>
     *   <li>Map 0 commits with the old code, and reduce 0 reads its output and commits.
     *   <li>The job is resumed with new code, and the output is lost.
     *   <li>Map 0 runs again and writes other pairs, which reduce 1 reads. The job's output mixes two results of one
     *       map.
     * </ol>
     */
    static void outputsLost(CommandContext context, Step step, WorkerRef holder, List<Integer> maps, Cause cause) {
        context.emit(new Event.MapOutputsLost(step.id(), holder, maps, cause));
        if (maps.isEmpty()) {
            return; // A report can arrive after the outputs were stored. No commit of a map would unblock the reduces.
        }
        Stage reduces = step.stage(TaskKind.REDUCE).orElseThrow();
        if (reduces.count(TaskState.READY) > 0) {
            context.emit(new Event.StageBlocked(step.id(), TaskKind.REDUCE));
        }
        Stage stage = step.stage(TaskKind.MAP).orElseThrow();
        for (int map : maps) {
            Task task = stage.task(map).orElseThrow();
            if (task.losses() >= RetryBudgets.lossBudget(step.job(), TaskKind.MAP)) {
                Attempt last = task.attempts().get(task.attempts().size() - 1);
                context.emit(new Event.TaskFailed(task.id()));
                FailureCause failureCause =
                        RetryBudgets.failureCause(StopReason.Limit.LOSS_BUDGET_SPENT, last, task.losses(), cause);
                JobTermination.stop(context, step.job(), JobState.FAILING, failureCause);
                return;
            }
        }
        if (!step.isDeterministic() || ResumeDecisions.isRevised(step)) {
            resetReduces(context, reduces);
        }
    }

    /**
     * Records the loss of map outputs whose workers have left while no reduce needed them. Call it before committed
     * reduces run again. Otherwise:
     *
     * <ol>
     *   <li>All reduces of the last step are committed, and the step waits for a lost map only for its counters.
     *   <li>Another worker leaves. Its map outputs are not needed, so they do not count as lost.
     *   <li>The job resumes with new code, and its reduces wait for outputs on a worker that no longer exists.
     * </ol>
     */
    static void loseUnwatchedOutputs(CommandContext context, Step step) {
        Stage maps = step.stage(TaskKind.MAP).orElseThrow();
        boolean hasReduces = StepResult.producerKind(step) == TaskKind.REDUCE;
        for (int i = 0; hasReduces && i < maps.size(); i++) {
            maps.task(i)
                    .flatMap(Task::committed)
                    .filter(output -> output.keepsRunFile() && !output.isStored())
                    .map(Attempt::worker)
                    .filter(holder -> context.state().holder(holder).isEmpty())
                    .ifPresent(holder -> context.emit(new Event.MapOutputsLost(
                            step.id(), holder, outputsOn(step, holder), new Cause.WorkerLeft(holder))));
        }
    }

    /**
     * {@linkplain #resetReduces Restarts the reduces} if a map is about to commit another output than it did before.
     * Its job has not declared that it is nondeterministic, or the reduces would have been restarted at the loss.
     *
     * <p>If all reduces of the last step are committed, they have all read the earlier output, and none runs again.
     */
    static void resetReducesIfChanged(CommandContext context, Attempt attempt, AttemptResult result) {
        Step step = context.state().step(attempt.id().task().step()).orElseThrow();
        if (attempt.task().isChangedBy(result) && step.needsMapOutputs()) {
            resetReduces(context, step.stage(TaskKind.REDUCE).orElseThrow());
        }
    }

    /**
     * Restarts all running and committed reduces. A nondeterministic map may produce different output when it is rerun,
     * and data from two runs must not be mixed.
     *
     * <p>Otherwise:
     *
     * <ol>
     *   <li>Map 0 sends a record to partition 0. Reduce 0 reads it and commits.
     *   <li>The output of map 0 is lost, and its next attempt sends the same record to partition 1.
     *   <li>Reduce 1 reads it, and the job's output has the record twice.
     * </ol>
     *
     * <p>A former winner becomes VOIDED, which spends no budget. If it stayed COMMITTED, the task would have two
     * committed attempts after its rerun, and the job's counters would include both.
     */
    static void resetReduces(CommandContext context, Stage reduces) {
        for (int i = 0; i < reduces.size(); i++) {
            TaskState state = reduces.state(i);
            if (state != TaskState.RUNNING && state != TaskState.COMMITTED) {
                continue;
            }
            for (Attempt attempt : List.copyOf(reduces.task(i).orElseThrow().attempts())) {
                if (attempt.isLive()) {
                    context.emit(new Event.AttemptStopped(
                            attempt.id(), StopCause.CONSUMED_LOST_OUTPUT, new Cause.ConsumedLostOutput()));
                } else if (state == TaskState.COMMITTED && isWinner(reduces, i, attempt)) {
                    context.emit(new Event.ReduceVoided(attempt.id()));
                }
            }
            context.emit(new Event.TaskRequeued(reduces.id(i), TaskState.BLOCKED, RetryReason.CONSUMED_LOST_OUTPUT));
        }
    }

    private static boolean isWinner(Stage stage, int index, Attempt attempt) {
        return stage.task(index)
                .flatMap(Task::committed)
                .filter(attempt::equals)
                .isPresent();
    }

    /**
     * Handles the loss of the parts of a result that match {@code isLost}. If {@code step} is still
     * running, the reduces that produced them are rerun. If a later step already reads them, the job rolls back.
     *
     * <p>Without the rerun:
     *
     * <ol>
     *   <li>Reduce 0 commits its part on w1, and w1 is fenced while reduce 1 still runs.
     *   <li>Reduce 1 commits. The step ends and releases its map outputs.
     *   <li>The next step cannot read part 0, and the job has to roll back instead of running one reduce again.
     * </ol>
     */
    static void resultsLost(CommandContext context, Step step, Predicate<Attempt> isLost, Cause cause) {
        boolean isLeaving = step.state() == StepState.RUNNING && step.next().isPresent();
        if (!isLeaving && !step.isResultNeeded()) {
            return;
        }
        List<Attempt> lost = new ArrayList<>(StepResult.parts(step));
        lost.removeIf(isLost.negate());
        if (lost.isEmpty()) {
            return;
        }
        if (step.isResultNeeded()) {
            StepDecisions.rollBack(context, lost.get(0), cause);
        } else if (StepResult.producerKind(step) == TaskKind.REDUCE) {
            rerunReduces(context, step, lost, cause);
        } // Otherwise maps produced the result, and they are rerun like any lost map.
    }

    private static void rerunReduces(CommandContext context, Step step, List<Attempt> lost, Cause cause) {
        List<Integer> reduces = lost.stream().map(part -> part.task().index()).toList();
        context.emit(new Event.ReduceOutputsLost(step.id(), lost.get(0).worker(), reduces, cause));
        for (Attempt part : lost) {
            Task task = part.task();
            if (task.losses() >= RetryBudgets.lossBudget(step.job(), TaskKind.REDUCE)) {
                context.emit(new Event.TaskFailed(task.id()));
                FailureCause failureCause =
                        RetryBudgets.failureCause(StopReason.Limit.LOSS_BUDGET_SPENT, part, task.losses(), cause);
                JobTermination.stop(context, step.job(), JobState.FAILING, failureCause);
                return;
            }
        }
        Stage maps = step.stage(TaskKind.MAP).orElseThrow();
        if (!maps.isCommitted()) {
            context.emit(new Event.StageBlocked(step.id(), TaskKind.REDUCE));
        }
    }
}
