package dev.jangada.core.decide;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.LogTail;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import dev.jangada.core.value.FailureCause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Decides the consequences of a lost worker or map output. */
final class LossDecisions {
    private LossDecisions() {}

    /** Voids the worker's epoch: its live attempts are lost, and all its outputs that are still needed, together. */
    static void fence(CommandContext context, Worker worker, String reason) {
        fence(context, worker, reason, List.of());
    }

    /** The same, with what its attempts printed last. */
    static void fence(CommandContext context, Worker worker, String reason, List<LogTail> logs) {
        Map<AttemptId, String> tails = new LinkedHashMap<>();
        for (LogTail log : logs) {
            tails.put(log.attempt(), Limits.truncateStart(log.text(), Limits.LOST_LOG_LENGTH));
        }
        WorkerRef ref = worker.ref();
        context.emit(new Event.WorkerFenced(ref, reason));
        String cause = "worker " + ref + " was fenced: " + reason;
        for (Attempt attempt : worker.liveById()) {
            // It may have been stopped since: by the end of its job, which one before it brought about.
            if (attempt.isLive()) {
                String tail = tails.getOrDefault(attempt.id(), "");
                context.emit(new Event.AttemptLost(attempt.id(), cause, tail));
                JobTermination.retryOrFail(context, attempt, RetryReason.ATTEMPT_LOST, cause);
            }
        }
        for (Job job : List.copyOf(context.state().liveJobs())) {
            StepLosses.resultsLost(context, job, ref, cause);
            if (worker.neededOutputs(job.id()) > 0) {
                outputsLost(context, job, ref, outputsOn(job, ref), cause);
            }
        }
    }

    static List<Integer> outputsOn(Job job, WorkerRef holder) {
        List<Integer> maps = new ArrayList<>();
        Stage stage = job.stage(TaskKind.MAP).orElseThrow();
        for (int i = 0; i < stage.size(); i++) {
            if (stage.state(i) == TaskState.COMMITTED) {
                Attempt winner = stage.task(i).flatMap(Task::committed).orElseThrow();
                if (winner.worker().equals(holder)) {
                    maps.add(i);
                }
            }
        }
        return maps;
    }

    /** The committed outputs of {@code maps}, all on {@code holder}, are gone, and a reduce may still need them. */
    static void outputsLost(CommandContext context, Job job, WorkerRef holder, List<Integer> maps, String cause) {
        context.emit(new Event.MapOutputsLost(job.id(), holder, maps, cause));
        Stage reduces = job.stage(TaskKind.REDUCE).orElseThrow();
        if (reduces.count(TaskState.READY) > 0) {
            context.emit(new Event.StageBlocked(job.id(), TaskKind.REDUCE));
        }
        Stage stage = job.stage(TaskKind.MAP).orElseThrow();
        for (int map : maps) {
            Task task = stage.task(map).orElseThrow();
            if (task.losses() >= RetryBudgets.lossBudget(job, TaskKind.MAP)) {
                Attempt last = task.attempts().get(task.attempts().size() - 1);
                context.emit(new Event.TaskFailed(task.id()));
                FailureCause failureCause =
                        RetryBudgets.failureCause(FailureCause.Kind.LOSS_BUDGET_SPENT, last, task.losses(), cause);
                JobTermination.stop(context, job, JobState.FAILING, failureCause);
                return;
            }
        }
        if (!job.isDeterministic()) {
            resetReduces(context, reduces);
        }
    }

    /** The next output may differ from the one that is lost: what was made of that one must not be mixed with it. */
    private static void resetReduces(CommandContext context, Stage reduces) {
        for (int i = 0; i < reduces.size(); i++) {
            TaskState state = reduces.state(i);
            if (state != TaskState.RUNNING && state != TaskState.COMMITTED) {
                continue;
            }
            for (Attempt attempt : List.copyOf(reduces.task(i).orElseThrow().attempts())) {
                if (attempt.isLive()) {
                    context.emit(new Event.AttemptStopped(
                            attempt.id(),
                            StopCause.CONSUMED_LOST_OUTPUT,
                            "it may have read a map output that is lost and that may come out different"));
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
}
