package dev.jangada.worker.attempt;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.TaskStage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Records which tasks have run in a class loader, so that a retry gets fresh static state. A task runs again after a
 * failure, a lost output or a job restart. Static state from its first run, such as a set of keys already seen, could
 * otherwise change its output. Not thread-safe.
 */
public final class TaskHistory {
    /** The numbers of the attempts that have started, by job or step id and by task. */
    private final Map<String, Map<Task, Set<Integer>>> tasks = new HashMap<>();

    private final Set<String> sampled = new HashSet<>();

    /** The job's restart count when the earliest recorded attempt started. */
    private int restarts = Integer.MAX_VALUE;

    /** The oldest version of the job among the recorded attempts. A later version may have other code. */
    private int version = Integer.MAX_VALUE;

    private record Task(TaskStage stage, int index) {
        static Task of(AttemptRef attempt) {
            return new Task(attempt.getStage(), attempt.getIndex());
        }
    }

    /** Records that an attempt is starting. */
    public void add(AttemptRef attempt, JobDescription step) {
        version = Math.min(version, step.getVersion());
        restarts = Math.min(restarts, step.getStep().getRollbacks());
        tasks.computeIfAbsent(attempt.getJob(), job -> new HashMap<>())
                .computeIfAbsent(Task.of(attempt), task -> new HashSet<>())
                .add(attempt.getNumber());
    }

    /**
     * Forgets an attempt that has ended before user code saw any record. A worker's death ends all attempts that fetch
     * from it, and each of them would otherwise wait for a new JVM.
     */
    public void withdraw(AttemptRef attempt) {
        Set<Integer> numbers = tasks.getOrDefault(attempt.getJob(), Map.of()).get(Task.of(attempt));
        if (numbers != null) {
            numbers.remove(attempt.getNumber());
        }
    }

    /** Records that the planner of a job or step has passed sample records of all tasks to user code. */
    public void addSample(String job) {
        sampled.add(job);
    }

    /** Returns whether user code may already have seen the records of an attempt's task. */
    public boolean hasSeen(AttemptRef attempt, JobDescription step) {
        return restarts < step.getStep().getRollbacks()
                || version < step.getVersion()
                || sampled.contains(attempt.getJob())
                || !tasks.getOrDefault(attempt.getJob(), Map.of())
                        .getOrDefault(Task.of(attempt), Set.of())
                        .isEmpty();
    }

    /** Forgets a finished step, whose tasks will not run again. */
    public void forget(String job) {
        tasks.remove(job);
        sampled.remove(job);
    }

    /** Forgets everything, because the classes are being reloaded. */
    public void clear() {
        tasks.clear();
        sampled.clear();
        version = Integer.MAX_VALUE;
        restarts = Integer.MAX_VALUE;
    }
}
