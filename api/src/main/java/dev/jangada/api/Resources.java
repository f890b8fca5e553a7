package dev.jangada.api;

import dev.jangada.api.annotation.Experimental;
import java.util.Collections;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * What each task of an operator needs besides a slot, for {@link DataSet#withResources}. It is immutable. Its methods
 * throw an {@link IllegalArgumentException} for a negative number, an invalid name, or more than 16 names.
 *
 * @param amounts the units of each resource, with the bytes of memory under the name {@code memory}; zeros are dropped
 * @param maxTasks the maximum number of tasks that run at once in the whole cluster, or 0 for no limit
 */
@Experimental
public record Resources(SortedMap<String, Long> amounts, int maxTasks) {
    /** No needs and no limit. */
    public static final Resources NONE = new Resources(new TreeMap<>(), 0);

    /**
     * Checks and copies the amounts.
     *
     * @param amounts the units of each resource
     * @param maxTasks the limit on concurrent tasks, or 0
     */
    public Resources {
        amounts = new TreeMap<>(amounts);
        amounts.values().removeIf(amount -> amount == 0);
        boolean hasValidNames = amounts.keySet().stream().allMatch(name -> name.matches("[a-z0-9_-]{1,32}"));
        if (!hasValidNames
                || amounts.size() > 16
                || maxTasks < 0
                || amounts.values().stream().anyMatch(n -> n < 0)) {
            throw new IllegalArgumentException("invalid resources " + amounts + " with maxTasks " + maxTasks
                    + ": use at most 16 names of up to 32 characters from a-z, 0-9, - and _, and no negative number");
        }
        amounts = Collections.unmodifiableSortedMap(amounts);
    }

    /**
     * {@return a copy that reserves memory outside the Java heap} A command that uses more is killed.
     *
     * @param bytes the size, or 0 for none
     */
    public Resources memory(long bytes) {
        return withAmount("memory", bytes);
    }

    /**
     * {@return a copy that reserves units of a resource which workers declare with {@code --resource}}
     *
     * @param name up to 32 lower-case letters, digits, hyphens and underscores; the units of {@code gpu} are devices
     * @param count the number of units, or 0 for none
     */
    public Resources with(String name, int count) {
        return withAmount(name, count);
    }

    private Resources withAmount(String name, long amount) {
        SortedMap<String, Long> changed = new TreeMap<>(amounts);
        changed.put(name, amount);
        return new Resources(changed, maxTasks);
    }

    /**
     * {@return a copy that limits how many tasks run at once}
     *
     * @param count the limit, or 0 for none
     */
    public Resources maxTasks(int count) {
        return new Resources(amounts, count);
    }

    /** Returns the amounts in the syntax of {@code --resource}, such as {@code gpu=1,memory=512MiB}. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(",");
        amounts.forEach((name, n) ->
                text.add(name + "=" + (name.equals("memory") ? (((n - 1) >> 20) + 1) + "MiB" : n)));
        return text.toString();
    }
}
