package dev.jangada.storage.local;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.LocalPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Locates one job's output and what lies beside it until it is published. {@code docs/internals/formats/output.md} has the
 * picture.
 *
 * @param output the directory to be published
 * @param displayAs the output as it was given
 * @param job the job that writes it
 * @param staging the directory beside the output that holds everything until then
 */
public record OutputLayout(Path output, String displayAs, JobIdentity job, StagingLayout staging) {

    private static final String MARK = ".jangada-";
    private static final String DRAFT = "~new-";
    private static final String TRASH = "~trash-";
    private static final Pattern STAGING = Pattern.compile("\\..+\\.jangada-[^~]+");
    private static final Pattern LEFT_OVER_END = Pattern.compile("~(new|trash)-[0-9a-f-]{36}$");

    /** The longest name of a file on the usual file systems. */
    private static final int LONGEST_NAME = 255;

    private static final int UUID_LENGTH = 36;

    static OutputLayout of(Path absolute, String outputPath, JobIdentity job) throws StorageException {
        Path output;
        try {
            output = LocalPaths.withoutUpwardSteps(absolute);
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot use the output " + outputPath, e, "check the path");
        }
        Path name = output.getFileName();
        if (name == null) {
            throw StorageException.permanent("The output cannot be " + outputPath
                    + " itself: choose a directory below it, which the job creates.");
        }
        String end = MARK + job.tag();
        int room = LONGEST_NAME - 1 - end.length() - TRASH.length() - UUID_LENGTH;
        Path staging = output.resolveSibling("." + cut(name.toString(), room) + end);
        return new OutputLayout(output, outputPath, job, new StagingLayout(staging));
    }

    /** As much of a name as fits into some bytes of UTF-8. */
    private static String cut(String name, int bytes) {
        int length = name.length();
        while (name.substring(0, length).getBytes(StandardCharsets.UTF_8).length > bytes) {
            length = name.offsetByCodePoints(length, -1);
        }
        return name.substring(0, length);
    }

    /** The directory that holds the output and the staging directory. */
    Path parent() {
        Path parent = output.getParent();
        if (parent == null) {
            throw new IllegalStateException("an output with a name has a parent: " + output);
        }
        return parent;
    }

    /** A new name for a staging directory that is not yet one. */
    Path freshDraft() {
        return sibling(staging.directory(), DRAFT);
    }

    /** A new name for a staging directory that is one no longer: whoever finds it may delete it. */
    static Path freshTrash(Path staging) {
        return sibling(staging, TRASH);
    }

    private static Path sibling(Path staging, String mark) {
        String name = staging.getFileName().toString();
        return staging.resolveSibling(LEFT_OVER_END.matcher(name).replaceFirst("") + mark + UUID.randomUUID());
    }

    /** Whether a file has the name of some job's staging directory. */
    static boolean isStaging(Path file) {
        return STAGING.matcher(file.getFileName().toString()).matches();
    }

    /** Whether a name is that of a staging directory, a draft of one, or its trash. */
    public static boolean isPrivateName(String name) {
        return name.startsWith(".") && name.indexOf(MARK, 1) > 0;
    }

    /** Whether a file has a name from {@link #freshDraft} or {@link #freshTrash}. */
    static boolean isLeftOver(Path file) {
        String name = file.getFileName().toString();
        return LEFT_OVER_END.matcher(name).find() && name.contains(MARK);
    }
}
