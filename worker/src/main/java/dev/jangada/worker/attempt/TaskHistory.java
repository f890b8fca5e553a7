package dev.jangada.worker.attempt;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.TaskStage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Remembers which tasks of a job the static state of its classes has met. A task that comes again, after a failure, because
 * its output was lost or because the job went back, must not find what it left there: its output would lack it.
 */
public final class TaskHistory {
    /** By the id of the job, or of the step. */
    private final Map<String, Set<Task>> tasks = new HashMap<>();

    private final Set<String> sampled = new HashSet<>();

    /** How often the job had gone back when the earliest attempt began. */
    private int restarts = Integer.MAX_VALUE;

    private record Task(TaskStage stage, int index) {
        static Task of(AttemptRef attempt) {
            return new Task(attempt.getStage(), attempt.getIndex());
        }
    }

    /** An attempt of a step begins. */
    public void add(AttemptRef attempt, JobDescription step) {
        restarts = Math.min(restarts, step.getStep().getRestarts());
        tasks.computeIfAbsent(attempt.getJob(), job -> new HashSet<>()).add(Task.of(attempt));
    }

    /** The planner of a job, or of a step, has given records of all tasks to user code. */
    public void addSample(String job) {
        sampled.add(job);
    }

    /** Whether an attempt at the same task has begun before, or the task's records may have been seen. */
    public boolean hasSeen(AttemptRef attempt, JobDescription step) {
        return restarts < step.getStep().getRestarts()
                || sampled.contains(attempt.getJob())
                || tasks.getOrDefault(attempt.getJob(), Set.of()).contains(Task.of(attempt));
    }

    /** A step is over, and none of its tasks comes again. */
    public void forget(String job) {
        tasks.remove(job);
        sampled.remove(job);
    }

    /** The classes are loaded anew. */
    public void clear() {
        tasks.clear();
        sampled.clear();
        restarts = Integer.MAX_VALUE;
    }
}
