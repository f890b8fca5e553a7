package dev.jangada.storage.local;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.LocalPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The paths of one job's output and its staging directory. {@code docs/internals/formats/output.md} shows the layout.
 *
 * @param output the directory to be published
 * @param displayAs the output path as the user gave it
 * @param job the job that writes the output
 * @param entry the job's hidden directory next to the output: the staging directory, or a pointer to it
 * @param staging the directory that holds the job's files until publication
 */
public record OutputLayout(Path output, String displayAs, JobIdentity job, Path entry, StagingLayout staging) {

    private static final String MARK = PartNames.STAGING_MARK;
    private static final String DRAFT = "~new-";
    private static final String TRASH = "~trash-";
    private static final Pattern STAGING = Pattern.compile("\\..+\\.jangada-[^~]+");
    private static final Pattern LEFT_OVER_END = Pattern.compile("~(new|trash)-[0-9a-f-]{36}$");

    /** The maximum length of a file name, in bytes, on common file systems. */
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
        Path entry = output.resolveSibling("." + cut(name.toString(), room) + end);
        return new OutputLayout(output, outputPath, job, entry, new StagingLayout(entry));
    }

    /** Returns the layout with the staging directory that exists, or empty if the job has no entry. */
    Optional<OutputLayout> locate() throws IOException {
        if (!LocalPaths.present(entry)) {
            return Optional.empty();
        }
        Optional<OuterDirectory> outer = OuterDirectory.appliesTo(output) ? OuterDirectory.of(entry) : Optional.empty();
        StagingLayout found = outer.isPresent() ? outer.get().live() : StagingLayout.found(entry);
        return Optional.of(new OutputLayout(output, displayAs, job, entry, found));
    }

    /** Returns whether the staging directory is in an {@link OuterDirectory}. */
    boolean isStagedOutside() {
        return !staging.directory().equals(entry);
    }

    /** Truncates a name to at most the given number of UTF-8 bytes. */
    private static String cut(String name, int bytes) {
        int length = name.length();
        while (name.substring(0, length).getBytes(StandardCharsets.UTF_8).length > bytes) {
            length = name.offsetByCodePoints(length, -1);
        }
        return name.substring(0, length);
    }

    /** Returns the directory that holds the output and the job's entry. */
    Path parent() {
        Path parent = output.getParent();
        if (parent == null) {
            throw new IllegalStateException("an output with a name has a parent: " + output);
        }
        return parent;
    }

    /** Returns a unique path for a staging directory under construction. */
    Path freshDraft() {
        return sibling(entry, DRAFT);
    }

    /** Returns a unique path for a discarded staging directory. Any job may delete a directory with such a name. */
    static Path freshTrash(Path staging) {
        return sibling(staging, TRASH);
    }

    private static Path sibling(Path staging, String mark) {
        String name = staging.getFileName().toString();
        return staging.resolveSibling(LEFT_OVER_END.matcher(name).replaceFirst("") + mark + UUID.randomUUID());
    }

    /** Returns whether a file is named like a staging directory. */
    static boolean isStaging(Path file) {
        return STAGING.matcher(file.getFileName().toString()).matches();
    }

    /** Returns whether a file has a name from {@link #freshDraft} or {@link #freshTrash}. */
    static boolean isLeftOver(Path file) {
        String name = file.getFileName().toString();
        return LEFT_OVER_END.matcher(name).find() && name.contains(MARK);
    }
}
