package dev.jangada.worker.task;

import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.Split;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.worker.job.JobLoader;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.task.input.SplitStore;
import java.io.IOException;
import java.util.List;

/** Describes what a task reads, without running user code. The masters cannot, because splits are opaque to them. */
final class TaskInput {
    private static final int MAX_NAMED = 3;

    private TaskInput() {}

    /** Returns a clause about the task. */
    static String describe(JobRuntime job, Assignment assignment) {
        return switch (assignment.getAttempt().getStage()) {
            case MAP -> "it reads " + ofMap(job, assignment);
            case REDUCE -> "it reads " + ofReduce(job, assignment);
            case PLAN, CHECK, PUBLISH, ABORT, TASK_STAGE_UNSPECIFIED, UNRECOGNIZED ->
                "it runs the definition of the job, and plans a step";
        };
    }

    private static String ofMap(JobRuntime job, Assignment assignment) {
        String numbered = "split " + assignment.getAttempt().getIndex();
        if (JobLoader.isRuntimeJob(job.request())) {
            return numbered + " of the job's input format";
        }
        try {
            Split split = SplitStore.resolve(
                    assignment.getSplit().toByteArray(), job.output().area());
            if (!split.ranges().isEmpty()) {
                return list(split.ranges().stream().map(TaskInput::of).toList());
            }
            int last = split.number() + split.parts() - 1;
            return (split.parts() == 1 ? "part " : "parts " + split.number() + " to ") + last + " of its source";
        } catch (IOException e) {
            return numbered + ", which cannot be read now: " + e.getMessage();
        }
    }

    private static String ofReduce(JobRuntime job, Assignment assignment) {
        if (!JobLoader.isRuntimeJob(job.request()) && job.stepPlan().isWhole()) {
            return "all inputs of the job";
        }
        int first = assignment.hasSlice()
                ? assignment.getSlice().getFirstPartition()
                : assignment.getAttempt().getIndex();
        int count = assignment.getSlice().getPartitions();
        return (count > 1 ? "partitions " + first + " to " + (first + count - 1) : "partition " + first)
                + " of the shuffle";
    }

    private static String of(FileRange range) {
        return range.displayName() + " (bytes " + range.offset() + " to " + range.end() + ")";
    }

    private static String list(List<String> names) {
        int more = names.size() - MAX_NAMED;
        return more > 0
                ? String.join(", ", names.subList(0, MAX_NAMED)) + " and " + more + " more"
                : String.join(", ", names);
    }
}
