package dev.jangada.common;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A location in a system that commits data itself: an Iceberg table, or a table or a query of PostgreSQL. Its form is
 * {@code SCHEME://NAME?OPTION=VALUE&...}. Immutable.
 *
 * @param name the location without its options, on which grants are given
 * @param options the values by their names; an option without a value has an empty one
 */
public record ExternalTable(String name, SortedMap<String, String> options) {
    /** The option that adds rows to a table. */
    public static final String APPEND = "append";

    /** The option that names the secret with the password. */
    public static final String SECRET = "secret";

    /** This option takes the rest of the location as it is, so that SQL needs no escapes. */
    public static final String QUERY = "query";

    /** The option with the columns by which a job updates the rows of a database. */
    public static final String UPSERT = "upsert";

    /** The start of the options that select the rows of a database that a job replaces. */
    public static final String REPLACE = "replace.";

    private static final String DATABASE = "postgresql://";
    private static final String DATABASE_ALIAS = "postgres://";

    /** Returns whether a location names such a table. */
    public static boolean isExternal(String location) {
        return location.startsWith("iceberg://") || isInDatabase(location);
    }

    /** Returns whether the rows of a location are no files, so that a job has to copy them before it reads them. */
    public static boolean isInDatabase(String location) {
        return location.startsWith(DATABASE) || location.startsWith(DATABASE_ALIAS);
    }

    /**
     * Parses a location. In a value, {@code %26} stands for {@code &}, and {@code %25} for a percent sign.
     *
     * @throws JobDefinitionException if an option is repeated, or has an invalid escape
     */
    public static ExternalTable parse(String location) {
        String[] parts = location.split("\\?", 2);
        SortedMap<String, String> options = new TreeMap<>();
        String rest = parts.length == 1 ? "" : parts[1];
        while (!rest.isEmpty()) {
            String[] next = rest.startsWith(QUERY + "=") ? new String[] {rest} : rest.split("&", 2);
            String[] option = next[0].split("=", 2);
            String value = option.length == 1 ? "" : option[0].equals(QUERY) ? option[1] : decoded(option[1]);
            if (options.put(decoded(option[0]), value) != null) {
                throw new JobDefinitionException("the option " + option[0] + " is given twice: remove one");
            }
            rest = next.length == 1 ? "" : next[1];
        }
        return new ExternalTable(nameOf(location), options);
    }

    /** Returns the {@link #name} of a location. */
    public static String nameOf(String location) {
        return location.split("\\?", 2)[0]
                .replaceFirst("^" + DATABASE_ALIAS, DATABASE)
                .replaceFirst("(?<!/)/$", "");
    }

    /** Returns the location of the table that a location names, without options and without a snapshot. */
    public static String tableOf(String location) {
        return isInDatabase(location) ? nameOf(location) : nameOf(location).replaceFirst("@[^/]*$", "");
    }

    /** Resolves the escapes in a part of a location. */
    public static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new JobDefinitionException("an option of a table has an invalid escape: write % as %25", e);
        }
    }

    /** Returns a location with the option {@link #APPEND}. */
    public static String appending(String location) {
        return parse(location).appends() ? location : location + (location.contains("?") ? "&" : "?") + APPEND;
    }

    /** Returns the name of the secret in a location. It is empty if there is none, or if the location is invalid. */
    public static Optional<String> secretOf(String location) {
        return ofValid(location).map(table -> table.options().get(SECRET));
    }

    /** Parses a location. The result is empty if it names no such table, or is invalid. */
    public static Optional<ExternalTable> ofValid(String location) {
        try {
            return isExternal(location) ? Optional.of(parse(location)) : Optional.empty();
        } catch (JobDefinitionException e) {
            return Optional.empty(); // The job's plan reports it.
        }
    }

    /** Returns whether a job replaces only the rows that the options select. */
    public boolean replacesSomeRows() {
        return options.keySet().stream().anyMatch(option -> option.equals(UPSERT) || option.startsWith(REPLACE));
    }

    public boolean appends() {
        return options.containsKey(APPEND);
    }

    /**
     * Refuses an option that does not match a regular expression.
     *
     * @param known the options in words
     */
    public void checkOptions(String pattern, String known) {
        for (String option : options.keySet()) {
            if (!option.matches(pattern)) {
                throw new JobDefinitionException(
                        name + " has no option " + PrintableText.quoted(option) + " here: it takes " + known);
            } else if (option.equals(APPEND)
                    && !options.getOrDefault(APPEND, "").isEmpty()) {
                throw new JobDefinitionException("the option append takes no value: remove it, or the option");
            }
        }
    }
}
