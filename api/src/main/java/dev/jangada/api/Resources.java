package dev.jangada.api;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.error.JobDefinitionException;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What each task of an operator needs besides a slot, for {@link DataSet#withResources}. An instance is immutable and
 * thread-safe. Each option returns a changed copy.
 */
@Experimental
public final class Resources {
    /** No needs and no limit. */
    public static final Resources NONE = new Resources(new TreeMap<>(), 0);

    private final SortedMap<String, Long> amounts;
    private final int maxTasks;

    private Resources(SortedMap<String, Long> amounts, int maxTasks) {
        this.amounts = Collections.unmodifiableSortedMap(amounts);
        this.maxTasks = maxTasks;
    }

    /**
     * Reserves memory outside the Java heap. A command that uses more than its task has reserved is killed.
     *
     * @param bytes the size in bytes, or 0 for none
     * @return the changed copy
     * @throws JobDefinitionException if the size is negative
     */
    public Resources memory(long bytes) {
        return withAmount("memory", bytes);
    }

    /**
     * Reserves units of a resource that workers declare with {@code --resource}. The units of {@code gpu} are devices.
     *
     * @param name up to 32 lower-case letters, digits, hyphens and underscores
     * @param count the number of units, or 0 for none
     * @return the changed copy
     * @throws JobDefinitionException if the name is invalid or the count is negative
     */
    public Resources with(String name, int count) {
        return withAmount(name, count);
    }

    private Resources withAmount(String name, long amount) {
        if (!name.matches("[a-z0-9_-]{1,32}") || amount < 0) {
            throw new JobDefinitionException("the resource " + name + "=" + amount + " is invalid: use a name of up to"
                    + " 32 lower-case letters, digits, hyphens and underscores, and an amount of at least 0");
        }
        SortedMap<String, Long> changed = new TreeMap<>(amounts);
        changed.compute(name, (same, old) -> amount == 0 ? null : amount);
        return new Resources(changed, maxTasks);
    }

    /**
     * Limits how many tasks of the operator run at once in the whole cluster.
     *
     * @param count the limit, or 0 for none
     * @return the changed copy
     * @throws JobDefinitionException if the count is negative
     */
    public Resources maxTasks(int count) {
        if (count < 0) {
            throw new JobDefinitionException("maxTasks(" + count + "): the count must be positive, or 0 for no limit");
        }
        return new Resources(amounts, count);
    }

    /** {@return the limit on concurrent tasks, or 0 if there is none} */
    public int maxTasks() {
        return maxTasks;
    }

    /** {@return the positive amounts by name, with the bytes of memory under the name {@code memory}} */
    public Map<String, Long> amounts() {
        return amounts;
    }
}
