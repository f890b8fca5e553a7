package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The named arguments of a job, given with {@code --arg name=value} or {@code Job.arg}.
 *
 * <pre>{@code
 * String pattern = job.arguments().required("pattern", "REGEX");
 * int limit = job.arguments().intValue("limit", 10);
 * }</pre>
 *
 * <p>Read all arguments in {@link JobDefinition#define}, not in functions. A job is rejected if it is given an argument
 * that {@code define} does not read, so a misspelled name does not go unnoticed. This class is not thread-safe.
 */
public final class Arguments {

    private final SortedMap<String, String> values;
    private final SortedSet<String> known = new TreeSet<>();

    private Arguments(SortedMap<String, String> values) {
        this.values = values;
    }

    /**
     * Creates an empty set of arguments.
     *
     * @return a new instance
     */
    public static Arguments none() {
        return new Arguments(new TreeMap<>());
    }

    /**
     * Creates arguments from a map.
     *
     * @param values the value of each argument, by name; the map is copied
     * @return a new instance
     */
    public static Arguments of(Map<String, String> values) {
        return new Arguments(new TreeMap<>(values));
    }

    /**
     * Returns all arguments. This does not count as reading them.
     *
     * @return an unmodifiable map, sorted by name
     */
    public SortedMap<String, String> asMap() {
        return Collections.unmodifiableSortedMap(values);
    }

    /**
     * Tests whether an argument was given. This counts as reading the argument.
     *
     * @param name the name of the argument
     * @return true if the argument was given
     */
    public boolean contains(String name) {
        return find(name) != null;
    }

    /**
     * Returns a required string argument.
     *
     * @param name the name of the argument
     * @param example a placeholder for the value, such as {@code REGEX}, which the error message shows
     * @return the value
     * @throws JobDefinitionException if the argument is missing
     */
    public String required(String name, String example) {
        String value = find(name);
        if (value == null) {
            throw new JobDefinitionException("argument '" + name + "' is missing: give --arg " + name + "=" + example);
        }
        return value;
    }

    /**
     * Returns a required string argument.
     *
     * @param name the name of the argument
     * @return the value
     * @throws JobDefinitionException if the argument is missing
     */
    public String string(String name) {
        return required(name, "TEXT");
    }

    /**
     * Returns an optional string argument.
     *
     * @param name the name of the argument
     * @param defaultValue the result if the argument is missing
     * @return the value or the default
     */
    public String string(String name, String defaultValue) {
        String value = find(name);
        return value == null ? defaultValue : value;
    }

    /**
     * Returns a required {@code int} argument.
     *
     * @param name the name of the argument
     * @return the value
     * @throws JobDefinitionException if the argument is missing or is not an {@code int}
     */
    public int intValue(String name) {
        return (int) parse(name, required(name, "NUMBER"), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /**
     * Returns an optional {@code int} argument.
     *
     * @param name the name of the argument
     * @param defaultValue the result if the argument is missing
     * @return the value or the default
     * @throws JobDefinitionException if the argument is not an {@code int}
     */
    public int intValue(String name, int defaultValue) {
        return contains(name) ? intValue(name) : defaultValue;
    }

    /**
     * Returns an optional {@code int} argument within a range.
     *
     * @param name the name of the argument
     * @param defaultValue the result if the argument is missing; it is not checked against the range
     * @param min the smallest allowed value
     * @param max the largest allowed value
     * @return the value or the default
     * @throws JobDefinitionException if the argument is not an integer in the range
     */
    public int intValue(String name, int defaultValue, int min, int max) {
        return contains(name) ? (int) parse(name, required(name, "NUMBER"), min, max) : defaultValue;
    }

    /**
     * Returns a required {@code long} argument.
     *
     * @param name the name of the argument
     * @return the value
     * @throws JobDefinitionException if the argument is missing or is not a {@code long}
     */
    public long longValue(String name) {
        return parse(name, required(name, "NUMBER"), Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /**
     * Returns an optional {@code long} argument.
     *
     * @param name the name of the argument
     * @param defaultValue the result if the argument is missing
     * @return the value or the default
     * @throws JobDefinitionException if the argument is not a {@code long}
     */
    public long longValue(String name, long defaultValue) {
        return contains(name) ? longValue(name) : defaultValue;
    }

    /**
     * Returns a required {@code double} argument.
     *
     * @param name the name of the argument
     * @return the value
     * @throws JobDefinitionException if the argument is missing or is not a number
     */
    public double doubleValue(String name) {
        String value = required(name, "NUMBER");
        try {
            return Double.parseDouble(value);
        } catch (NumberFormatException e) {
            throw invalid(name, value, "a number", e);
        }
    }

    /**
     * Returns an optional {@code double} argument.
     *
     * @param name the name of the argument
     * @param defaultValue the result if the argument is missing
     * @return the value or the default
     * @throws JobDefinitionException if the argument is not a number
     */
    public double doubleValue(String name, double defaultValue) {
        return contains(name) ? doubleValue(name) : defaultValue;
    }

    /**
     * Returns an optional, finite {@code double} argument with a lower bound.
     *
     * @param name the name of the argument
     * @param defaultValue the result if the argument is missing; it must satisfy the bound
     * @param min the smallest allowed value
     * @return the value or the default
     * @throws JobDefinitionException if the argument is not a finite number of at least {@code min}
     */
    public double doubleValue(String name, double defaultValue, double min) {
        double value = doubleValue(name, defaultValue);
        if (!(value >= min && value < Double.POSITIVE_INFINITY)) {
            throw invalid(name, required(name, "NUMBER"), "a finite number of at least " + min, null);
        }
        return value;
    }

    /**
     * Returns an optional boolean argument.
     *
     * @param name the name of the argument
     * @return the value, or false if the argument is missing
     * @throws JobDefinitionException if the argument is neither {@code true} nor {@code false}
     */
    public boolean flag(String name) {
        String value = string(name, "false");
        if (!value.equals("true") && !value.equals("false")) {
            throw invalid(name, value, "true or false", null);
        }
        return value.equals("true");
    }

    /**
     * Returns the sorted names that the job has read, whether or not they were given. Called through
     * {@code EngineAccess}.
     */
    Set<String> known() {
        return Collections.unmodifiableSortedSet(known);
    }

    private @Nullable String find(String name) {
        known.add(name);
        return values.get(name);
    }

    private static long parse(String name, String value, long min, long max) {
        long number;
        try {
            number = Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw invalid(name, value, "a whole number", e);
        }
        if (number < min || number > max) {
            throw invalid(name, value, "a whole number from " + min + " to " + max, null);
        }
        return number;
    }

    private static JobDefinitionException invalid(
            String name, String value, String expected, @Nullable Throwable cause) {
        String message = "argument '" + name + "' is '" + value + "', but must be " + expected;
        return cause == null ? new JobDefinitionException(message) : new JobDefinitionException(message, cause);
    }
}
