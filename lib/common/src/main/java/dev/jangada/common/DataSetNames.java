package dev.jangada.common;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import java.util.regex.Pattern;

/**
 * Validates the names of named data sets, which are stored in the warehouse. Each name becomes a directory name, so it
 * must be valid in every kind of storage.
 */
public final class DataSetNames {
    /** The prefix of an input or output path that refers to a named data set. */
    public static final String PREFIX = "data:";

    /** Tells a user how to choose a valid name. */
    public static final String RULE =
            "use 1 to 100 of A-Z, a-z, 0-9, '.', '-' and '_', and start with a letter or a digit";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

    private DataSetNames() {}

    /** Returns whether a name is valid. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /**
     * Validates a name and returns it.
     *
     * @throws JobDefinitionException if the name is invalid
     */
    public static String check(String name) {
        if (!isName(name)) {
            throw new JobDefinitionException(PrintableText.quoted(name) + " is not a valid data set name: " + RULE);
        }
        return name;
    }
}
