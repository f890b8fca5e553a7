package dev.jangada.core.state;

import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.JobState;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the result that a step leaves to later ones: run files of its reduces, or of its maps if it has no reduces. Workers
 * keep them as they keep map outputs.
 */
public final class StepResult {
    private StepResult() {}

    /** The kind of task that makes the parts. */
    public static TaskKind producerKind(Job step) {
        Stage reduces = step.stageOrNull(TaskKind.REDUCE);
        return reduces != null && reduces.size() > 0 ? TaskKind.REDUCE : TaskKind.MAP;
    }

    /** The attempts that have made parts and whose workers keep them, in the order of the tasks. */
    public static List<Attempt> parts(Job step) {
        List<Attempt> parts = new ArrayList<>();
        Stage stage = step.stageOrNull(producerKind(step));
        for (int i = 0; stage != null && i < stage.size(); i++) {
            Task task = stage.taskOrNull(i);
            if (task != null) {
                task.committed().filter(Attempt::keepsRunFile).ifPresent(parts::add);
            }
        }
        return parts;
    }

    /** Whether the job has gone on, and no step may read its result any more: workers may delete all that they have of it. */
    public static boolean isReleased(Job step) {
        return step.state() == JobState.STEPPING && !step.steps().isResultNeeded();
    }

    /** Whether somebody may still read what committed tasks of {@code kind} have left with their workers. */
    static boolean isOutputNeeded(Job job, TaskKind kind) {
        boolean isLeaving =
                job.state() == JobState.RUNNING && job.steps().next().isPresent();
        boolean isPart = (isLeaving || job.steps().isResultNeeded()) && kind == producerKind(job);
        return isPart || (kind == TaskKind.MAP && job.needsMapOutputs());
    }
}
