package dev.jangada.storage;

import dev.jangada.api.internal.OutputNames;
import dev.jangada.api.internal.text.PrintableText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks names that become part of a path: nothing that could leave its directory or pass for a file of ours. */
public final class PartNames {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,199}");
    /** What follows the name of a part that is several files: its own file lists them. */
    private static final String LIST = ".files";

    private PartNames() {}

    /** Returns the name, or throws if it is not plain. */
    public static String check(String name) {
        if (!PLAIN.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "not a plain name of letters, digits, dots, dashes and underscores: " + PrintableText.ofLine(name));
        }
        return name;
    }

    /** Returns the name, or throws if it is neither plain nor plain after the name of an output and a slash. */
    public static String checkFile(String name) {
        int slash = name.indexOf('/');
        Optional<String> problem = slash < 0 ? Optional.empty() : OutputNames.problem(name.substring(0, slash));
        if (problem.isPresent()) {
            throw new IllegalArgumentException(
                    "no output has the name before the slash of " + PrintableText.ofLine(name) + ": " + problem.get());
        }
        check(name.substring(slash + 1));
        return name;
    }

    /** The output within the output that a file lies in; empty if in none. */
    public static String output(String fileName) {
        return fileName.substring(0, Math.max(0, fileName.indexOf('/')));
    }

    /** The outputs within the output that files lie in. */
    public static Set<String> outputs(List<PartSummary> files) {
        return files.stream()
                .map(file -> output(file.name()))
                .filter(output -> !output.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The name of a part's file in an output within the output, or in none. */
    public static String file(String output, String partName) {
        return output.isEmpty() ? partName : output + "/" + partName;
    }

    /** The name of the list of a part's files. */
    public static String list(String partName) {
        return partName + LIST;
    }

    /** Whether a part is a list of files. */
    public static boolean isList(String name) {
        return name.endsWith(LIST);
    }
}
