package dev.jangada.testing;

import java.util.List;

/**
 * Says in what a run differs from the simplest one. All of it may differ from run to run on a cluster, too.
 *
 * @param tasks whether records and keys are spread over many tasks, each with functions of its own
 * @param combining whether some of the values of a key are combined, some twice
 * @param order whether what has no promised order comes in another one
 * @param buffers whether the bytes of a view that has ended become others than in the simplest run
 */
record Variation(boolean tasks, boolean combining, boolean order, boolean buffers) {
    static final Variation NONE = new Variation(false, false, false, false);
    static final Variation ALL = new Variation(true, true, true, true);

    /** Each difference alone, and before them a run that has none. */
    static final List<Variation> SINGLE = List.of(
            NONE,
            new Variation(false, false, false, true),
            new Variation(false, true, false, false),
            new Variation(false, false, true, false),
            new Variation(true, false, false, false));

    /** Into so many tasks a stage is cut at most: each calls the definition, which may make something expensive. */
    static final int MAX_TASKS = 16;

    /** Whether a new task begins at one of so many records or keys. */
    boolean beginsTask(int index, int of) {
        return index == 0 || (tasks && task(index, of) != task(index - 1, of));
    }

    private static long task(int index, int of) {
        return of <= MAX_TASKS ? index : (long) index * MAX_TASKS / of;
    }

    /** What the bytes of a view become when it ends. */
    byte poisonByte() {
        return (byte) (buffers ? '?' : '#');
    }

    /** What is wrong with a program whose output differs by this alone. */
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
