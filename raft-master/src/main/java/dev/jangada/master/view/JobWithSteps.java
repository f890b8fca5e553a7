package dev.jangada.master.view;

import dev.jangada.core.CounterSet;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.command.PlanSummary;
import dev.jangada.core.command.StepLabel;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.StepSummarizer;
import dev.jangada.core.state.Task;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.core.value.JobCounts;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import dev.jangada.protocol.v1.StepsInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A job together with its later steps. Masters and workers treat each later step as a separate job, but users see one
 * job.
 *
 * @param job the submitted job, or a later step if the caller asked for it by id
 * @param step the running or most recent step; the job itself if it has only one step
 */
public record JobWithSteps(ClusterState state, Job job, Job step) {

    public static JobWithSteps of(Job job, ClusterState state) {
        return new JobWithSteps(
                state,
                job,
                job.steps().isLaterStep() ? job : state.lastStep(job).orElse(job));
    }

    private boolean isInLaterStep() {
        return step != job && step.state().isWorking();
    }

    /** Returns the attempt counts summed over all steps. */
    public JobCounts counts() {
        JobCounts counts = job.counts();
        if (job.steps().taken().isPresent()) {
            counts = counts.plus(job.steps().taken().get().attempts());
        }
        return isInLaterStep() ? counts.plus(step.counts()) : counts;
    }

    /** Returns the counters summed over all steps that were not rolled back. */
    public CounterSet counters() {
        return isInLaterStep() ? job.counters().plus(step.stepCounters()) : job.counters();
    }

    /**
     * Returns the stages of the current step. The publish and abort stages belong to the job and appear only with its
     * last step.
     */
    public List<Stage> stages() {
        List<Stage> stages = new ArrayList<>();
        for (Stage stage : step.stages()) {
            boolean isOfJob = stage.kind() == TaskKind.PUBLISH || stage.kind() == TaskKind.ABORT;
            if (step == job ? !isOfJob || step.steps().next().isEmpty() : !isOfJob) {
                stages.add(stage);
            }
        }
        if (step != job && step.steps().next().isEmpty()) {
            job.stage(TaskKind.PUBLISH).ifPresent(stages::add);
            job.stage(TaskKind.ABORT).ifPresent(stages::add);
        }
        stages.removeIf(stage -> stage.kind() == TaskKind.CHECK);
        job.resume().pending().flatMap(pending -> job.stage(TaskKind.CHECK)).ifPresent(stages::add);
        return stages;
    }

    /** Returns the job's position among its steps. Empty if the job has one step or is not planned yet. */
    public Optional<StepsInfo> steps() {
        if (job.steps().isLaterStep() || (label(job).isEmpty() && step == job)) {
            return Optional.empty();
        }
        StepsTaken taken = job.steps().taken().orElse(StepsTaken.NONE);
        int number = Math.max(1, taken.counted()); // 0 if the job failed while restarting
        StepsInfo.Builder info = StepsInfo.newBuilder()
                .setNumber(number)
                .setId(step.id().value())
                .setRollbacks(taken.undone())
                .setCheckpoints(job.steps().checkpoints().written());
        label(step)
                .ifPresent(label -> info.setAll(
                                label.left().map(left -> number + left).orElse(0))
                        .setCall(label.operator())
                        .setIteration(label.iteration())
                        .setMaxIterations(label.maxIterations()));
        if (step.plan().isEmpty()) {
            keepIteration(info);
        }
        if (taken.undone() > 0) {
            for (HistoryEntry entry : job.history()) {
                if (entry.event() instanceof JobHistoryEvent.StepsUndone undone) {
                    info.setRollbackCause(undone.cause());
                    undone.rollback()
                            .ifPresent(to -> info.setRollbackSteps(to.steps()).setRollbackIteration(to.iteration()));
                }
            }
        }
        return Optional.of(info.build());
    }

    /** Until a step is planned, its iteration is unknown. The job is then shown in that of the previous step. */
    private void keepIteration(StepsInfo.Builder info) {
        step.steps()
                .step()
                .map(Step::reads)
                .filter(reads -> !reads.isEmpty())
                .flatMap(reads -> state.job(reads.get(reads.size() - 1)))
                .flatMap(JobWithSteps::label)
                .ifPresent(label -> info.setIteration(label.iteration()).setMaxIterations(label.maxIterations()));
    }

    /** Summarizes the current step. Returns empty if it has ended. */
    public Optional<StepSummary> currentSummary(long nowMillis) {
        if (step.state().isWorking()) {
            boolean isHeld = job.resume().heldFailure().isPresent();
            return Optional.of(StepSummarizer.summary(
                    state,
                    step,
                    isHeld ? StepSummary.Outcome.FAILED : StepSummary.Outcome.RUNNING,
                    isHeld ? job.resume().suspension().orElseThrow().sinceMillis() : nowMillis));
        }
        return Optional.empty();
    }

    /** Returns the numbers of the summarized steps whose place a later step has taken, after a rollback or a resume. */
    public Set<Integer> undoneSteps() {
        Set<Integer> undone = new HashSet<>();
        List<StepSummary> ended = job.steps().summaries().steps();
        int earliestLater = step.state().isWorking() && step != job ? state.currentStepNumber(job) : Integer.MAX_VALUE;
        for (int i = ended.size() - 1; i >= 0; i--) {
            if (ended.get(i).position() >= earliestLater) {
                undone.add(ended.get(i).number());
            }
            earliestLater = Math.min(earliestLater, ended.get(i).position());
        }
        return undone;
    }

    /** Returns the label of the current or last step. */
    public Optional<StepLabel> label() {
        return label(step);
    }

    private static Optional<StepLabel> label(Job step) {
        return step.plan().flatMap(PlanSummary::label);
    }

    /** Returns the steps whose tasks are still in the state, oldest first. */
    public List<Job> known() {
        if (step == job) {
            return List.of(job);
        }
        return state.jobs().stream()
                .filter(other -> other == job
                        || (other.steps().isLaterStep()
                                && state.firstStep(other).equals(job)))
                .toList();
    }

    /** Returns a task of any step, if it was ever assigned and is still in the state. */
    public Optional<Task> task(TaskId id) {
        return state.job(id.job()).flatMap(of -> of.task(id));
    }

    /** Returns whether a loop stopped at its maximum number of iterations without converging. */
    public boolean hasUnconvergedLoop() {
        return counters().values().getOrDefault("jangada.loops.unconverged", 0L) > 0;
    }
}
