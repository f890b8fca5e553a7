package dev.jangada.core;

import java.util.Comparator;

/**
 * Identifies a task by its step, its kind and its zero-based index among the tasks of that kind. A task that
 * {@linkplain TaskKind#belongsToJob belongs to the whole job} names the first step, under whose description workers run
 * it.
 */
public record TaskId(StepId step, TaskKind kind, int index) implements Comparable<TaskId> {
    private static final Comparator<TaskId> ORDER = Comparator.comparing(
                    (TaskId id) -> id.job().value())
            .thenComparingInt(id -> id.step().number())
            .thenComparing(TaskId::kind)
            .thenComparingInt(TaskId::index);

    public TaskId {
        if (index < 0) {
            throw new IllegalArgumentException("task index must not be negative: " + index);
        }
    }

    /** Creates the id of a task of a job's first step, or of the job itself. */
    public TaskId(JobId job, TaskKind kind, int index) {
        this(StepId.first(job), kind, index);
    }

    public JobId job() {
        return step.job();
    }

    /** Returns the id of the attempt with the zero-based {@code number}. */
    public AttemptId attempt(int number) {
        return new AttemptId(this, number);
    }

    @Override
    public int compareTo(TaskId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TaskId task && index == task.index && kind == task.kind && step.equals(task.step);
    }

    /** Omits the kind, because few tasks of a step share an index. */
    @Override
    public int hashCode() {
        return 31 * step.hashCode() + index;
    }

    /** Returns the form used in messages, such as {@code job-1/map/12}. */
    @Override
    public String toString() {
        return step.value() + "/" + kind.name().toLowerCase(java.util.Locale.ROOT) + "/" + index;
    }
}
