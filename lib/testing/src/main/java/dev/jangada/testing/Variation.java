package dev.jangada.testing;

import java.util.List;

/**
 * The ways in which a run differs from the simplest execution. A cluster may vary each of them between runs.
 *
 * @param tasks whether records and keys are spread over many tasks, each with its own function instances
 * @param combining whether the combiner runs on subsets of the values, sometimes twice
 * @param order whether every order that is not guaranteed is changed
 * @param buffers whether expired views are overwritten with a different byte than in the first run
 */
record Variation(boolean tasks, boolean combining, boolean order, boolean buffers) {
    static final Variation NONE = new Variation(false, false, false, false);
    static final Variation ALL = new Variation(true, true, true, true);

    /** A run without differences, followed by each difference alone. These runs identify the cause of a mismatch. */
    static final List<Variation> SINGLE = List.of(
            NONE,
            new Variation(false, false, false, true),
            new Variation(false, true, false, false),
            new Variation(false, false, true, false),
            new Variation(true, false, false, false));

    /** Maximum number of tasks for one stage. Each task calls {@code define}, which may be expensive. */
    static final int MAX_TASKS = 16;

    /** Returns whether a new task begins at the given index among {@code total} records or keys. */
    boolean beginsTask(int index, int total) {
        return index == 0 || (tasks && task(index, total) != task(index - 1, total));
    }

    private static long task(int index, int total) {
        return total <= MAX_TASKS ? index : (long) index * MAX_TASKS / total;
    }

    /** Returns the byte that overwrites an expired view. */
    byte poisonByte() {
        return (byte) (buffers ? '?' : '#');
    }

    /** Explains the bug in a job whose result changes with this variation alone. */
    String cause() {
        if (buffers) {
            return "input buffers were overwritten differently, so the job reads the array of an"
                    + " expired view: store copy(), toByteArray() or toString() instead";
        } else if (combining) {
            return "values were combined in different groups before the shuffle: a merge or"
                    + " combine function must be associative, like a sum and unlike a mean";
        } else if (order) {
            return "values came in another order, which is not guaranteed after a union or an earlier"
                    + " grouping: sort them with sortValuesBy(...), or do not depend on their order";
        } else if (tasks) {
            return "records and keys were spread over other tasks: a function keeps state between calls"
                    + " in a variable, a field or a collection, and other tasks do not see that state";
        }
        return "the execution was identical, so the result depends on the time, on random numbers"
                + " or on a static field, or the job object keeps a value from the first run: if that is intended, call job.nonDeterministic()";
    }
}
