package dev.jangada.core.state;

import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.progress.Checkpoint;
import dev.jangada.core.progress.Checkpoints;
import dev.jangada.core.progress.StepsTaken;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The point at which a job stopped waiting for a suspected worker and rolled back. The job rolls forward to it if the
 * worker returns in time.
 *
 * <p>The steps are copies that belong to no index, and do not change. Workers keep their files, and planners keep their
 * stored outputs.
 *
 * @param steps the results that the job's step could read, oldest first, and then that step, without live attempts
 * @param taken the job's totals at that time
 * @param checkpoints the job's checkpoints at that time
 */
public record UndoneSteps(List<Step> steps, StepsTaken taken, Checkpoints checkpoints) {
    public UndoneSteps {
        steps = List.copyOf(steps);
    }

    /** Copies the current step of a job, and the results that it may read. */
    static UndoneSteps copyOf(Job job) {
        List<Step> steps = new ArrayList<>(job.results(job.currentStep()));
        steps.add(job.currentStep());
        return of(job, new UndoneSteps(steps, job.taken(), job.checkpoints()).image());
    }

    static UndoneSteps of(Job job, ClusterImage.UndoneImage image) {
        List<Step> steps =
                image.steps().stream().map(step -> Step.of(job, step)).toList();
        steps.subList(0, steps.size() - 1).forEach(result -> result.setResultNeeded(true));
        return new UndoneSteps(steps, image.taken(), image.checkpoints());
    }

    ClusterImage.UndoneImage image() {
        return new ClusterImage.UndoneImage(steps.stream().map(Step::image).toList(), taken, checkpoints);
    }

    /** Returns the step that was running. */
    public Step current() {
        return steps.get(steps.size() - 1);
    }

    /** Returns the ids of the steps. */
    public List<StepId> ids() {
        return steps.stream().map(Step::id).toList();
    }

    /** Returns the steps whose stored outputs a roll forward needs. They include those of the checkpoint. */
    public List<StepId> storedIds() {
        return Stream.concat(checkpoints.latest().map(Checkpoint::ids).orElse(List.of()).stream(), ids().stream())
                .toList();
    }

    /** Returns the outputs that a roll forward needs from workers. The time is proportional to the number of tasks. */
    public List<Attempt> unstoredOutputs() {
        return steps.stream()
                .flatMap(step -> Stream.of(TaskKind.MAP, TaskKind.REDUCE)
                        .filter(kind -> StepResult.isOutputNeeded(step, kind))
                        .flatMap(kind -> StepResult.outputs(step, kind).stream()))
                .filter(output -> !output.isStored())
                .toList();
    }

    long stateBytes() {
        return steps.stream().mapToLong(Step::stateBytes).sum()
                + checkpoints.latest().map(Checkpoint::bytes).orElse(0L);
    }
}
