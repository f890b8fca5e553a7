package dev.jangada.api.internal;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import java.util.regex.Pattern;

/** Checks the names of data sets, which become those of directories in any storage. */
public final class DataSetNames {
    /** What stands before a name where an input or an output is expected. */
    public static final String PREFIX = "data:";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

    private DataSetNames() {}

    /** Whether a data set can have this name. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /**
     * Returns the name.
     *
     * @throws JobDefinitionException when it can't be one
     */
    public static String check(String name) {
        if (!isName(name)) {
            throw new JobDefinitionException(
                    PrintableText.quoted(name)
                            + " can't be the name of a data set: use 1 to 100 of A-Z, a-z, 0-9, '.', '-' and '_', and begin with a letter or a digit");
        }
        return name;
    }
}
