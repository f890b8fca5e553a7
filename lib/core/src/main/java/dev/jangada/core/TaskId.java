package dev.jangada.core;

import dev.jangada.api.internal.JobId;
import java.util.Comparator;

/** Identifies a task by its job, its kind and its zero-based index among the tasks of that kind. */
public record TaskId(JobId job, TaskKind kind, int index) implements Comparable<TaskId> {
    private static final Comparator<TaskId> ORDER = Comparator.comparing(
                    (TaskId id) -> id.job().value())
            .thenComparing(TaskId::kind)
            .thenComparingInt(TaskId::index);

    public TaskId {
        if (index < 0) {
            throw new IllegalArgumentException("task index must not be negative: " + index);
        }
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
        return other instanceof TaskId task && index == task.index && kind == task.kind && job.equals(task.job);
    }

    /** Omits the kind, because few tasks of a job share an index. */
    @Override
    public int hashCode() {
        return 31 * job.hashCode() + index;
    }

    /** Returns the form used in messages, such as {@code job-1/map/12}. */
    @Override
    public String toString() {
        return job.value() + "/" + kind.name().toLowerCase(java.util.Locale.ROOT) + "/" + index;
    }
}
