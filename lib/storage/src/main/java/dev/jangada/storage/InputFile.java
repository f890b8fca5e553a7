package dev.jangada.storage;

import dev.jangada.api.format.ListedFile;
import dev.jangada.common.InputNote;
import java.util.ArrayList;
import java.util.List;

/**
 * A file that a job reads.
 *
 * @param path the absolute path, valid for {@link Storage#open} on any worker that sees the same storage
 * @param displayName the name to show to the user
 * @param length the length in bytes when the file was listed
 * @param version the version when the file was listed, for {@link ReadableFile#isVersion}
 * @param identity a string that is equal for all paths to this file, including symbolic links
 * @param types the text of the types that the file's manifest records for its table, or an empty string
 * @param skipped in the first file of a fresh listing, some names of similar files that the listing has left out
 */
public record InputFile(
        String path,
        String displayName,
        long length,
        long version,
        String identity,
        String types,
        List<String> skipped) {

    /** Rejects a negative length. */
    public InputFile {
        if (length < 0) {
            throw new IllegalArgumentException("the length of " + path + " is negative: " + length);
        }
    }

    /** Describes a file without recorded types. */
    public InputFile(String path, String displayName, long length, long version, String identity) {
        this(path, displayName, length, version, identity, "", List.of());
    }

    /** Returns this file with other {@link #types}. */
    public InputFile withTypes(String recorded) {
        return new InputFile(path, displayName, length, version, identity, recorded, skipped);
    }

    /** Returns a listing with the names that it has {@link #skipped}. */
    public static List<InputFile> skipping(List<InputFile> files, List<String> names) {
        if (files.isEmpty() || names.isEmpty()) {
            return files;
        }
        List<InputFile> all = new ArrayList<>(files);
        InputFile first = all.get(0);
        all.set(
                0,
                new InputFile(
                        first.path,
                        first.displayName,
                        first.length,
                        first.version,
                        first.identity,
                        first.types,
                        names));
        return List.copyOf(all);
    }

    /** Returns what a user should know about the files that some listings have left out. */
    public static List<InputNote> notes(List<InputFile> files) {
        return files.stream()
                .flatMap(file -> file.skipped.stream())
                .distinct()
                .limit(InputNote.MAX_NOTES)
                .map(name -> new InputNote(InputNote.Kind.SKIPPED_FILE, name, ""))
                .toList();
    }

    /** Returns what a format sees of this file. */
    public ListedFile listed() {
        return new ListedFile(displayName, length, types);
    }

    /** Returns a nonzero hash of the names and versions of files. Compare two hashes with {@link #isSameState}. */
    public static long state(List<InputFile> files) {
        return FileVersion.ofAll(files);
    }

    /**
     * Returns the sum of a hash of each file's name, length and modification time. It is the same on all hosts, and the
     * sums of several inputs can be added.
     */
    public static long versionSum(List<InputFile> files) {
        return files.stream()
                .mapToLong(file -> state(List.of(file)) >>> Integer.SIZE)
                .sum();
    }

    /**
     * Returns whether two {@link #state states} can belong to the same unchanged files, even if different hosts listed
     * them.
     */
    public static boolean isSameState(long one, long other) {
        return FileVersion.isSame(one, other);
    }
}
