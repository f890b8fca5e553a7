package dev.jangada.core;

import java.util.Comparator;

/** Identifies one execution of a task. Attempt numbers start at 0 and are never reused within a task. */
public record AttemptId(TaskId task, int number) implements Comparable<AttemptId> {
    private static final Comparator<AttemptId> ORDER =
            Comparator.comparing(AttemptId::task).thenComparingInt(AttemptId::number);

    public AttemptId {
        if (number < 0) {
            throw new IllegalArgumentException("attempt number must not be negative: " + number);
        }
    }

    @Override
    public int compareTo(AttemptId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AttemptId attempt && number == attempt.number && task.equals(attempt.task);
    }

    @Override
    public int hashCode() {
        return 31 * task.hashCode() + number;
    }

    /** Returns the form used in messages, such as {@code job-1/map/12/0}. */
    @Override
    public String toString() {
        return task + "/" + number;
    }
}
