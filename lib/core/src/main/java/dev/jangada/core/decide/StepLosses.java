package dev.jangada.core.decide;

import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.Task;
import dev.jangada.core.value.FailureCause;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides the consequences of a lost part of a step's result. Of a step that is not done, the reduce that made it runs again;
 * of one before the live step, the job goes back.
 */
final class StepLosses {
    private StepLosses() {}

    /**
     * Handles the loss of the result parts that {@code holder} stores for later steps. If the step {@code job} is still
     * running, the reduces that produced them are rerun. If a later step already reads them, the job rolls back.
     */
    static void resultsLost(CommandContext context, Job job, WorkerRef holder, String cause) {
        boolean isLeaving =
                job.state() == JobState.RUNNING && job.steps().next().isPresent();
        if (!isLeaving && !job.steps().isResultNeeded()) {
            return;
        }
        List<Attempt> lost = new ArrayList<>(StepResult.parts(job));
        lost.removeIf(part -> !part.worker().equals(holder));
        if (lost.isEmpty()) {
            return;
        }
        if (job.steps().isResultNeeded()) {
            StepDecisions.rollBack(context, lost.get(0), cause);
        } else if (StepResult.producerKind(job) == TaskKind.REDUCE) {
            rerunReduces(context, job, lost, cause);
        } // Otherwise maps produced the result, and they are rerun like any lost map.
    }

    private static void rerunReduces(CommandContext context, Job job, List<Attempt> lost, String cause) {
        List<Integer> reduces = lost.stream().map(part -> part.task().index()).toList();
        context.emit(new Event.ReduceOutputsLost(job.id(), lost.get(0).worker(), reduces, cause));
        for (Attempt part : lost) {
            Task task = part.task();
            if (task.losses() >= RetryBudgets.lossBudget(job, TaskKind.REDUCE)) {
                context.emit(new Event.TaskFailed(task.id()));
                FailureCause failureCause =
                        RetryBudgets.failureCause(FailureCause.Kind.LOSS_BUDGET_SPENT, part, task.losses(), cause);
                JobTermination.stop(context, job, JobState.FAILING, failureCause);
                return;
            }
        }
        Stage maps = job.stage(TaskKind.MAP).orElseThrow();
        if (!maps.isCommitted()) {
            context.emit(new Event.StageBlocked(job.id(), TaskKind.REDUCE));
        }
    }
}
