package dev.jangada.api.internal;

import dev.jangada.api.internal.text.PrintableText;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Judges the names that a job gives to its outputs. They may be data, and each becomes that of a directory. */
public final class OutputNames {

    /** The longest name of a file on the usual file systems, in bytes. */
    private static final int MAX_NAME_BYTES = 255;

    private static final Pattern PART = Pattern.compile("part-[mr]-[0-9]+.*", Pattern.DOTALL);

    /** In S3 the job's tag may follow; any other ending, such as {@code .gz}, is somebody else's. */
    private static final Pattern UNMODIFIED_PART = Pattern.compile("part-[mr]-[0-9]+(\\..+-job-[0-9]+)?");

    private OutputNames() {}

    /** Why there can't be an output of a name, as the end of a sentence; empty if there can. */
    public static Optional<String> problem(String name) {
        if (name.isEmpty()) {
            return Optional.of("it is empty");
        } else if (name.startsWith(".") || name.startsWith("_")) {
            return Optional.of(
                    "it begins with '" + name.charAt(0) + "', and whoever reads the output leaves such names out");
        } else if (name.chars().anyMatch(c -> c == '/' || c == '\\' || Character.isISOControl(c))) {
            return Optional.of("it has a slash, a backslash or a control character");
        } else if (PART.matcher(name).matches()) {
            return Optional.of("parts are named like that");
        }
        try {
            int bytes = StandardCharsets.UTF_8
                    .newEncoder()
                    .encode(CharBuffer.wrap(name))
                    .remaining();
            return bytes > MAX_NAME_BYTES
                    ? Optional.of("it takes " + bytes + " bytes, and a name at most " + MAX_NAME_BYTES)
                    : Optional.empty();
        } catch (CharacterCodingException e) {
            return Optional.of("it has half of a character, which no name can hold");
        }
    }

    /** Whether the file at a path is named as jobs name their parts: then it holds what a job wrote, with no mark and not packed. */
    public static boolean isPart(String path) {
        return UNMODIFIED_PART
                .matcher(path.substring(path.lastIndexOf('/') + 1))
                .matches();
    }

    /** The sentence with which a job fails that gives a name which can't be one; empty if it can. */
    public static Optional<String> errorMessage(String name) {
        return problem(name)
                .map(why -> "the job names an output " + PrintableText.quoted(name) + ", which can't be, since " + why
                        + ": let the function that gives the names replace it, or filter such records out");
    }
}
