package dev.jangada.core.state;

import dev.jangada.core.Blob;
import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The position from which a suspended job continues.
 *
 * @param keptSteps the number of finished steps whose work is kept
 * @param from the position in the job definition after those steps; empty for the beginning
 * @param keepsCurrentStep whether the current step continues, with its plan and its committed tasks
 */
public record ResumePoint(int keptSteps, Blob from, boolean keepsCurrentStep) {
    /**
     * Returns the position for a request, or empty if the results that step {@code fromStep} reads no longer exist.
     *
     * @param fromStep the first step to discard; 0 for none
     */
    public static Optional<ResumePoint> of(Job job, int fromStep) {
        Step step = job.currentStep();
        int current = job.position();
        if (fromStep == 0 || fromStep == current) {
            // A job without finished work is planned again, so that its inputs may change freely.
            boolean isWanted = fromStep == 0 && (current > 1 || committedTasks(step) > 0);
            return Optional.of(new ResumePoint(
                    current - 1, step.spec().from(), isWanted || step.plan().isEmpty()));
        }
        if (fromStep == 1) {
            return Optional.of(new ResumePoint(0, Blob.EMPTY, false));
        }
        return job.checkpoints()
                .latest()
                .filter(checkpoint -> checkpoint.steps() == fromStep - 1)
                .map(checkpoint -> new ResumePoint(checkpoint.steps(), checkpoint.from(), false));
    }

    /** Describes the finished work of a job. The text is part of the state hash. */
    public static String describeKept(Job job) {
        Step step = job.currentStep();
        int current = job.position();
        List<String> kept = new ArrayList<>();
        if (current > 1) {
            kept.add(current == 2 ? "step 1" : "steps 1 to " + (current - 1));
        }
        if (committedTasks(step) > 0) {
            kept.add(stages(step)
                            .filter(stage -> stage.size() > 0)
                            .map(stage -> stage.count(TaskState.COMMITTED) + " of " + stage.size()
                                    + (stage.kind() == TaskKind.MAP ? " map tasks" : " reduce tasks"))
                            .collect(Collectors.joining(" and "))
                    + " of step " + current);
        }
        return kept.isEmpty() ? "no results" : "the results of " + String.join(", and of ", kept);
    }

    private static int committedTasks(Step step) {
        return stages(step).mapToInt(stage -> stage.count(TaskState.COMMITTED)).sum();
    }

    private static Stream<Stage> stages(Step step) {
        return Stream.of(TaskKind.MAP, TaskKind.REDUCE).flatMap(kind -> step.stage(kind).stream());
    }
}
