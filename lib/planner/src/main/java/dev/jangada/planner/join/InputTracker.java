package dev.jangada.planner.join;

import dev.jangada.planner.transform.Throwables;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells from which input record of a task the operators' current record comes. That is an earlier one while a {@link
 * BatchingOperator} processes its batch. A failure can therefore still name the right record. Owned by the task's
 * thread.
 */
public final class InputTracker {
    private long current;
    private @Nullable Failure failure;

    /**
     * A failure in a batch.
     *
     * @param record the number of the input record, counted from 0
     * @param cause what user code threw
     */
    public record Failure(long record, Throwable cause) {}

    long current() {
        return current;
    }

    public void moveTo(long record) {
        current = record;
    }

    /**
     * Remembers the first failure. The rest of its batch is lost, so the task must fail even if user code catches it.
     */
    void fail(Throwable cause) {
        if (failure == null) {
            failure = new Failure(current, cause);
        }
    }

    public Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    /** Throws the failure again, if there was one. */
    void check() throws Exception {
        if (failure != null) {
            throw new IllegalStateException("an earlier record has failed: " + Throwables.describe(failure.cause()));
        }
    }
}
