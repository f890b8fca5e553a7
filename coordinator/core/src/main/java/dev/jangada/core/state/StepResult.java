package dev.jangada.core.state;

import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.lifecycle.StepState;
import java.util.List;

/**
 * Locates the result that a step passes to later steps. It consists of the run files of the step's reduces, or of its
 * maps if it has no reduces. Workers store these like map outputs.
 */
public final class StepResult {
    private StepResult() {}

    /** Returns the kind of task that produces the parts of the result. */
    public static TaskKind producerKind(Step step) {
        Stage reduces = step.stageOrNull(TaskKind.REDUCE);
        return reduces != null && reduces.size() > 0 ? TaskKind.REDUCE : TaskKind.MAP;
    }

    /** Returns the committed attempts whose run files form the result, in task order. */
    public static List<Attempt> parts(Step step) {
        return outputs(step, producerKind(step));
    }

    /** Returns the committed attempts of one stage that have a run file, in task order. */
    public static List<Attempt> outputs(Step step, TaskKind kind) {
        return step.committed(kind).stream().filter(Attempt::keepsRunFile).toList();
    }

    /** Returns the attempts whose outputs were given up on {@code holder}: those of maps, and then those of reduces. */
    public static List<Attempt> recoverable(Step step, WorkerRef holder) {
        return step.attempts().stream()
                .filter(attempt -> attempt.isRecoverable() && attempt.worker().equals(holder))
                .toList();
    }

    /** Returns whether the run files of the committed tasks of {@code kind} may still be read. */
    public static boolean isOutputNeeded(Step step, TaskKind kind) {
        boolean isLeaving = step.state() == StepState.RUNNING && step.next().isPresent();
        boolean isPart = (isLeaving || step.isResultNeeded()) && kind == producerKind(step);
        return isPart || (kind == TaskKind.MAP && step.needsMapOutputs());
    }
}
