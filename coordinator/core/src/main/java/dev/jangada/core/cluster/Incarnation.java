package dev.jangada.core.cluster;

import dev.jangada.core.Generations;
import java.util.regex.Pattern;

/**
 * The period from a cluster's bootstrap, or from a recovery with data loss, to the next such recovery.
 *
 * <p>Job ids repeat when a cluster is bootstrapped again, so a job's files outside the masters also carry the
 * incarnation's name. A recovery keeps the first 16 characters of the name, by which storage can tell that the ids go
 * on.
 *
 * @param name a random name; empty until the first leader has named the cluster
 * @param term the Raft term in which the incarnation began
 */
public record Incarnation(String name, long term) {
    /** The incarnation of a cluster that has not been given a name. */
    public static final Incarnation NONE = new Incarnation("", 0);

    private static final int ORIGIN_LENGTH = 16;
    private static final Pattern NAME = Pattern.compile("[a-z0-9]{1,32}");

    /** Returns the name of the next incarnation, given a valid random name. */
    public String successor(String random) {
        return name.isEmpty() ? random : origin(name) + origin(random);
    }

    private static String origin(String name) {
        return name.substring(0, Math.min(name.length(), ORIGIN_LENGTH));
    }

    /** Returns whether {@code name} is valid. It is restricted because it becomes part of file names. */
    public static boolean isValidName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Returns whether this incarnation has a name and is still the current one in the term {@code later}. */
    public boolean isCurrentIn(long later) {
        return !name.isEmpty() && Generations.of(term) == Generations.of(later);
    }
}
