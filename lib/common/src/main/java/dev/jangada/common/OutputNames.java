package dev.jangada.common;

import dev.jangada.api.internal.text.PrintableText;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates the names of a job's named outputs. A name may come from the data, and it becomes a directory name. */
public final class OutputNames {
    /**
     * The only output that may exist beside an unnamed one. Readers of that output skip it because of its underscore.
     */
    public static final String REJECTS = "_rejects";

    /** The maximum length of a file name on common file systems. */
    private static final int MAX_NAME_BYTES = 255;

    private static final Pattern PART = Pattern.compile("part-[mr]-[0-9]+.*", Pattern.DOTALL);

    /**
     * A part's name as the job wrote it. In S3 it may end with the job's tag. Any other suffix, such as {@code .gz},
     * was added later.
     */
    private static final Pattern UNMODIFIED_PART = Pattern.compile("part-[mr]-[0-9]+(\\..+-job-[0-9]+)?");

    private static final Pattern TYPE_SUFFIX = Pattern.compile("\\.as-[-a-z0-9_]+");

    private OutputNames() {}

    /** The maximum number of levels of an output's path: its name, and the directories that its format chooses. */
    private static final int MAX_LEVELS = 16;

    /**
     * Like {@link #problem}, for a relative path whose names are separated by slashes. It may start in
     * {@link #REJECTS}.
     */
    public static Optional<String> pathProblem(String path) {
        String[] names = path.split("/", -1);
        int first = names[0].equals(REJECTS) ? 1 : 0;
        return names.length > MAX_LEVELS
                ? Optional.of("it has more than " + MAX_LEVELS + " levels")
                : Arrays.stream(names, first, names.length)
                        .flatMap(name -> problem(name).stream())
                        .findFirst();
    }

    /** Returns the reason why a name is invalid, as a clause, or empty if the name is valid. */
    public static Optional<String> problem(String name) {
        if (name.isEmpty()) {
            return Optional.of("it is empty");
        } else if (name.startsWith(".") || name.startsWith("_")) {
            return Optional.of("it begins with '" + name.charAt(0) + "', and readers ignore such names");
        } else if (name.chars().anyMatch(c -> c == '/' || c == '\\' || Character.isISOControl(c))) {
            return Optional.of("it has a slash, a backslash or a control character");
        } else if (PART.matcher(name).matches()) {
            return Optional.of("it looks like the name of a part file");
        }
        try {
            int bytes = StandardCharsets.UTF_8
                    .newEncoder()
                    .encode(CharBuffer.wrap(name))
                    .remaining();
            return bytes > MAX_NAME_BYTES
                    ? Optional.of("it has " + bytes + " bytes, and the limit is " + MAX_NAME_BYTES)
                    : Optional.empty();
        } catch (CharacterCodingException e) {
            return Optional.of("it has an unpaired surrogate");
        }
    }

    /** Returns whether a file is named like an output part. Such a file is uncompressed and has no byte order mark. */
    public static boolean isPart(String path) {
        return UNMODIFIED_PART
                .matcher(path.substring(path.lastIndexOf('/') + 1))
                .matches();
    }

    /** Returns whether a file is named like an output part, with any extension. Its lines end with LF. */
    public static boolean startsLikePart(String path) {
        return PART.matcher(path.substring(path.lastIndexOf('/') + 1)).matches();
    }

    /** Returns the error message for an invalid name, or empty if the name is valid. */
    public static Optional<String> errorMessage(String name) {
        return problem(name).map(reason -> message(name, reason));
    }

    /** Returns the error message for an invalid path, or empty if the path is valid. */
    public static Optional<String> pathErrorMessage(String path) {
        return pathProblem(path).map(reason -> message(path, reason));
    }

    private static String message(String name, String reason) {
        return "the output name " + PrintableText.quoted(name) + " is invalid because " + reason
                + ": choose another name, or filter out such records";
    }

    /**
     * Returns the last segment of a path if it records the types of the directories, such as {@code .as-string-date},
     * or else an empty string. That segment is no directory. It goes before the extension of each part file.
     */
    public static String typeSuffix(String path) {
        int slash = path.lastIndexOf('/');
        return slash > 0
                        && path.startsWith(".as-", slash + 1)
                        && TYPE_SUFFIX.matcher(path.substring(slash + 1)).matches()
                ? path.substring(slash + 1)
                : "";
    }

    /** Returns a path without its {@link #typeSuffix}. */
    public static String directory(String path) {
        return typeSuffix(path).isEmpty() ? path : path.substring(0, path.lastIndexOf('/'));
    }
}
