package dev.jangada.storage;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.OutputNames;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Validates and builds the names of part files. A valid name cannot escape its directory or collide with Jangada's own
 * files.
 */
public final class PartNames {

    /** Orders strings by their UTF-8 bytes, independently of the locale. */
    public static final Comparator<String> BY_BYTES = (left, right) ->
            Arrays.compareUnsigned(left.getBytes(StandardCharsets.UTF_8), right.getBytes(StandardCharsets.UTF_8));

    /** Separates the output's name from the job's tag in the name of a staging directory. */
    public static final String STAGING_MARK = ".jangada-";

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,199}");
    /** The suffix of a part that consists of several files. The part's own file is their list. */
    private static final String LIST = ".files";

    /** The suffix of the list of a {@link PartTree}. No format's extension may end with {@link #LIST}. */
    private static final String TREE = ".tree" + LIST;

    private static final Pattern TABLE = Pattern.compile("\\.(csv|tsv|json|parquet|avro)(\\.gz|\\.zst)?$");

    private static final Set<String> RESERVED = Set.of(OutputArea.MANIFEST, OutputArea.SUCCESS, "_claim");
    private static final int MAX_LEVELS = 32;
    private static final int MAX_NAME_BYTES = 255;

    private PartNames() {}

    /** Returns the name, or throws unless it consists of letters, digits, dots, dashes and underscores. */
    public static String check(String name) {
        if (!PLAIN.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "not a plain name of letters, digits, dots, dashes and underscores: " + PrintableText.ofLine(name));
        }
        return name;
    }

    /**
     * Returns the name, or throws unless it is a valid part name, optionally preceded by an output's path and a slash.
     */
    public static String checkFile(String name) {
        int slash = name.lastIndexOf('/');
        Optional<String> problem = slash < 0 ? Optional.empty() : OutputNames.pathProblem(name.substring(0, slash));
        if (problem.isPresent()) {
            throw new IllegalArgumentException(
                    "invalid output name before the slash in " + PrintableText.ofLine(name) + ": " + problem.get());
        }
        check(name.substring(slash + 1));
        return name;
    }

    /** Returns the path, or throws if it has a {@linkplain #pathProblem problem}. */
    public static String checkPath(String path) {
        Optional<String> problem = pathProblem(path);
        if (problem.isPresent()) {
            throw new IllegalArgumentException("invalid path " + PrintableText.ofLine(path) + ": " + problem.get());
        }
        return path;
    }

    /**
     * Returns why a relative path cannot be a file of an output, as a clause, or empty if it can. This accepts more
     * than {@link #checkFile}, because another program chooses the names in a {@link PartTree}.
     */
    public static Optional<String> pathProblem(String path) {
        String[] names = path.split("/", -1);
        if (names.length > MAX_LEVELS) {
            return Optional.of("it has more than " + MAX_LEVELS + " levels");
        } else if (RESERVED.contains(names[0]) || names[0].startsWith(STAGING_MARK)) {
            return Optional.of("its first level is a name that Jangada reserves");
        }
        // A loop, because a JVM that has just started checks each part of a long table's manifest.
        for (int i = 0, c; i < path.length(); i += Character.charCount(c)) {
            c = path.codePointAt(i);
            if (c == '\\' || Character.isISOControl(c)) {
                return Optional.of("it has a backslash or a control character");
            } else if (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE) {
                return Optional.of("it has an unpaired surrogate");
            }
        }
        for (String name : names) {
            if (name.isEmpty() || name.equals(".") || name.equals("..")) {
                return Optional.of("one of its levels is empty, '.' or '..'");
            } else if (CacheFiles.isReserved(name)) {
                return Optional.of("one of its levels is a name that Jangada reserves for caches");
            } else if (name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
                return Optional.of("one of its levels has more than " + MAX_NAME_BYTES + " bytes");
            }
        }
        return Optional.empty();
    }

    /** Returns whether a name is that of a file with which Jangada marks an output. */
    public static boolean isReserved(String name) {
        return RESERVED.contains(name);
    }

    /** Returns whether a name ends with the extension of a table, which other programs read by its directory. */
    public static boolean isTable(String name) {
        return TABLE.matcher(name).find();
    }

    /** Returns the named output that a file belongs to, or an empty string for a top-level file. */
    public static String output(String fileName) {
        return fileName.substring(0, Math.max(0, fileName.lastIndexOf('/')));
    }

    /** Returns the directories that contain the files, at all levels. A directory precedes its subdirectories. */
    public static Set<String> outputs(List<PartSummary> files) {
        Set<String> directories = new TreeSet<>();
        for (PartSummary file : files) {
            String directory = output(file.name());
            while (!directory.isEmpty() && directories.add(directory)) {
                directory = output(directory);
            }
        }
        return directories;
    }

    /** Returns the name of a part's file in a named output. {@code output} is empty for a top-level file. */
    public static String file(String output, String partName) {
        return output.isEmpty() ? partName : output + "/" + partName;
    }

    /**
     * Returns a file's name with a tag, which goes before the extension because other programs recognize a file by
     * that.
     */
    public static String tagged(String fileName, String tag) {
        int dot = fileName.indexOf('.', fileName.lastIndexOf('/') + 1);
        return dot < 0 ? fileName + tag : fileName.substring(0, dot) + tag + fileName.substring(dot);
    }

    /** Returns the name of the file that lists a part's files. */
    public static String list(String partName) {
        return partName + LIST;
    }

    /** Returns the name of the file that lists the files of a {@link PartTree}. */
    public static String tree(String partName) {
        return partName + TREE;
    }

    /** Returns whether a part is the list of a {@link PartTree}. */
    public static boolean isTree(String name) {
        return name.endsWith(TREE);
    }

    /** Returns whether a part is a list of files. This includes the list of a {@link PartTree}. */
    public static boolean isList(String name) {
        return name.endsWith(LIST);
    }
}
