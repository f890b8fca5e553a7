package dev.jangada.planner.transform;

import dev.jangada.api.function.Operator;

/** Passes on the first records of a task, and drops the others. Owned by the task's thread. */
public final class LimitOperator implements Operator<Object, Object> {
    private final Operator<Object, Object> next;
    private long wanted;

    private LimitOperator(long count, Operator<Object, Object> next) {
        this.wanted = count;
        this.next = next;
    }

    /** Returns the transform that keeps {@code count} records in each task. */
    public static Transform of(long count) {
        return new Transform.Stateful("limit " + count, next -> new LimitOperator(count, next));
    }

    @Override
    public void accept(Object record) throws Exception {
        if (wanted > 0) {
            wanted--;
            next.accept(record);
        }
    }

    /** Returns whether no further record can change the result. */
    public boolean isSatisfied() {
        return wanted == 0;
    }
}
