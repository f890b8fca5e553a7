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

    /** Returns whether a new task begins at the given index among {@code of} records or keys. */
    boolean beginsTask(int index, int of) {
        return index == 0 || (tasks && task(index, of) != task(index - 1, of));
    }

    private static long task(int index, int of) {
        return of <= MAX_TASKS ? index : (long) index * MAX_TASKS / of;
    }

    /** Returns the byte that overwrites an expired view. */
    byte poisonByte() {
        return (byte) (buffers ? '?' : '#');
    }

    /** Explains the bug in a job whose result changes with this variation alone. */
    String cause() {
        if (buffers) {
            return "it reads the array of a view whose record has ended, and the engine uses that again: keep copy(),"
                    + " toByteArray() or toString()";
        } else if (combining) {
            return "values were combined in other groups before they travelled: what merges or combines them must give the"
                    + " same whatever it gets together, as a sum does and a mean doesn't";
        } else if (order) {
            return "values came in another order, and none is promised after a union or an earlier grouping: sort them with"
                    + " sortedBy(...), or don't depend on it";
        } else if (tasks) {
            return "records and keys were spread over other tasks: a function keeps something from one to the next, in a"
                    + " variable, a field or a collection, which other tasks don't see";
        }
        return "nothing was done in another way: it depends on the time, on chance, or on what is kept from run to run, as in a"
                + " static field; if that is meant, say job.nonDeterministic()";
    }
}
