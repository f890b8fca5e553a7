package dev.jangada.storage;

import dev.jangada.api.format.ListedFile;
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
 */
public record InputFile(String path, String displayName, long length, long version, String identity, String types) {

    /** Rejects a negative length. */
    public InputFile {
        if (length < 0) {
            throw new IllegalArgumentException("the length of " + path + " is negative: " + length);
        }
    }

    /** Describes a file without recorded types. */
    public InputFile(String path, String displayName, long length, long version, String identity) {
        this(path, displayName, length, version, identity, "");
    }

    /** Returns this file with other {@link #types}. */
    public InputFile withTypes(String recorded) {
        return new InputFile(path, displayName, length, version, identity, recorded);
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
