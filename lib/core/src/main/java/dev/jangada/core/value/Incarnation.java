package dev.jangada.core.value;

import dev.jangada.core.Generations;
import java.util.regex.Pattern;

/**
 * Names one life of a cluster: from its founding, or from a recovery that lost data, up to the next one. Job ids are given out
 * again in the next life, and so what a job keeps outside the masters carries the name as well.
 *
 * @param name empty: the masters know no incarnations yet
 * @param term the raft term in which it began
 */
public record Incarnation(String name, long term) {
    /** Of a cluster that was never named. */
    public static final Incarnation NONE = new Incarnation("", 0);

    private static final Pattern NAME = Pattern.compile("[a-z0-9]{1,32}");

    /** Whether a cluster can have that name; it becomes part of file names. */
    public static boolean isValidName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Whether it goes on in {@code later}. */
    public boolean isCurrentIn(long later) {
        return !name.isEmpty() && Generations.of(term) == Generations.of(later);
    }
}
