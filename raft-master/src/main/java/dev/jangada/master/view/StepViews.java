package dev.jangada.master.view;

import dev.jangada.core.TaskKind;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.progress.StepsTaken;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepSampler;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.master.text.CauseText;
import dev.jangada.protocol.v1.StepsInfo;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Describes the steps of a job for users. All methods are pure. */
public final class StepViews {
    private StepViews() {}

    /**
     * Returns the stages to show: those of the current step, the job's publish and abort stages unless another step
     * follows, and the check of a pending request to resume.
     */
    public static List<Stage> stages(Job job) {
        List<Stage> stages = job.stages();
        stages.removeIf(stage -> stage.kind() == TaskKind.CHECK
                ? job.resume().pending().isEmpty()
                : stage.kind().belongsToJob() && job.currentStep().next().isPresent());
        return stages;
    }

    /** Returns the job's position among its steps. Empty if the job has one step or is not planned yet. */
    public static Optional<StepsInfo> position(Job job) {
        Step step = job.currentStep();
        if (step.id().isFirst() && step.label().isEmpty()) {
            return Optional.empty();
        }
        StepsTaken taken = job.taken();
        int number = Math.max(1, taken.counted()); // 0 if the job failed while restarting
        StepsInfo.Builder info = StepsInfo.newBuilder()
                .setNumber(number)
                .setId(step.id().value())
                .setRollbacks(taken.undone())
                .setCheckpoints(job.checkpoints().written());
        step.label()
                .ifPresent(label -> info.setAll(
                                label.left().map(left -> number + left).orElse(0))
                        .setCall(label.call())
                        .setIteration(label.iteration())
                        .setMaxIterations(label.maxIterations()));
        if (step.plan().isEmpty()) {
            keepIteration(step, info);
        }
        if (taken.undone() > 0) {
            for (HistoryEntry entry : job.history()) {
                if (entry.event() instanceof JobHistoryEvent.StepsUndone undone) {
                    info.setRollbackCause(CauseText.DETAILED.of(undone.cause()));
                    undone.rollback()
                            .ifPresent(to -> info.setRollbackSteps(to.steps()).setRollbackIteration(to.iteration()));
                }
            }
        }
        return Optional.of(info.build());
    }

    /** Until a step is planned, its iteration is unknown. The job is then shown in that of the previous step. */
    private static void keepIteration(Step step, StepsInfo.Builder info) {
        step.job().results(step).stream()
                .reduce((earlier, later) -> later)
                .flatMap(Step::label)
                .ifPresent(label -> info.setIteration(label.iteration()).setMaxIterations(label.maxIterations()));
    }

    /** Summarizes the current step. Returns empty if it has ended. */
    public static Optional<StepSummary> currentSummary(Job job, long nowMillis) {
        Step step = job.currentStep();
        if (step.state().isWorking()) {
            boolean isHeld = job.resume().heldFailure().isPresent();
            return Optional.of(StepSampler.summary(
                    step,
                    isHeld ? StepSummary.Outcome.FAILED : StepSummary.Outcome.RUNNING,
                    isHeld ? job.resume().suspension().orElseThrow().sinceMillis() : nowMillis));
        }
        return Optional.empty();
    }

    /** Returns the numbers of the summarized steps whose place a later step has taken, after a rollback or a resume. */
    public static Set<Integer> undoneSteps(Job job) {
        return job.summaries().undone(job.state().isWorking() ? job.position() : Integer.MAX_VALUE);
    }

    /** Returns whether a loop stopped at its maximum number of iterations without converging. */
    public static boolean hasUnconvergedLoop(Job job) {
        return job.counters().values().getOrDefault("jangada.loops.unconverged", 0L) > 0;
    }
}
