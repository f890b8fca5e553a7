package dev.jangada.core.state;

import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.progress.Checkpoint;
import java.util.List;
import java.util.stream.Stream;

/** Answers which outputs of a job are stored, and which ones a step waits for. All methods are pure. */
public final class StoredOutputs {
    private StoredOutputs() {}

    /** Returns whether the outputs of a step can be stored. A job without output has no staging area for them. */
    public static boolean isPossible(Step step) {
        return step.plan().filter(PlanSummary::publishes).isPresent()
                && step.job().spec().output().isPresent();
    }

    /** Returns how many needed outputs of a job exist only on workers. */
    public static int unstored(Job job) {
        Step current = job.currentStep();
        return unstored(current, TaskKind.MAP)
                + unstored(current, TaskKind.REDUCE)
                + job.results(current).stream()
                        .mapToInt(StoredOutputs::unstoredParts)
                        .sum();
    }

    private static int unstored(Step step, TaskKind kind) {
        Stage stage = step.stageOrNull(kind);
        return stage != null && StepResult.isOutputNeeded(step, kind)
                ? stage.count(TaskState.COMMITTED) - stage.stored()
                : 0;
    }

    private static int unstoredParts(Step step) {
        return unstored(step, StepResult.producerKind(step));
    }

    /** Returns whether all results that a step may read from workers are also stored. */
    public static boolean hasStoredInputs(Step step) {
        return step.job().results(step).stream().allMatch(result -> unstoredParts(result) == 0);
    }

    /** Returns whether all tasks of a step are committed, but the next step has not begun. */
    public static boolean isWaiting(Step step) {
        return step.state() == StepState.RUNNING
                && step.next().isPresent()
                && step.isCommitted(TaskKind.MAP)
                && step.isCommitted(TaskKind.REDUCE);
    }

    /**
     * Returns the steps for whose results {@code step} waits: those that the next step may read, and that have parts
     * that are not stored.
     */
    public static List<Step> awaited(Step step) {
        if (!isWaiting(step)) {
            return List.of();
        }
        List<StepId> keeps = step.next().orElseThrow().keeps();
        Stream<Step> kept = step.job().results(step).stream().filter(result -> keeps.contains(result.id()));
        return Stream.concat(kept, Stream.of(step))
                .filter(result -> unstoredParts(result) > 0)
                .toList();
    }

    /** Returns whether the job's current step waits for the result of {@code step}. */
    public static boolean isAwaited(Step step) {
        return awaited(step.job().currentStep()).contains(step);
    }

    /** Returns the stored outputs that form a step's result, or an empty list unless all parts are stored. */
    public static List<Checkpoint.StoredPart> filesOf(Step step) {
        Stage stage = step.stage(StepResult.producerKind(step)).orElseThrow();
        return stage.stored() < stage.size()
                ? List.of()
                : StepResult.parts(step).stream()
                        .map(part -> new Checkpoint.StoredPart(
                                stage.kind(), part.number(), part.worker().epoch()))
                        .toList();
    }
}
