package dev.jangada.storage;

import java.util.List;

/**
 * A file to be read by a job.
 *
 * @param path the absolute path, good for {@link Storage#open} on any worker that sees the same storage
 * @param displayName the file as the user would name it
 * @param length its length in bytes when it was listed
 * @param version what its content was then: {@link ReadableFile#isVersion} tells whether it is still the same
 * @param identity the same for all paths that lead to this file, by links or otherwise
 */
public record InputFile(String path, String displayName, long length, long version, String identity) {

    /** Rejects a negative length. */
    public InputFile {
        if (length < 0) {
            throw new IllegalArgumentException("the length of " + path + " is negative: " + length);
        }
    }

    /** A number for the names and versions of files; never 0. Compare two with {@link #isSameState}. */
    public static long state(List<InputFile> files) {
        return FileVersion.ofAll(files);
    }

    /** Whether two {@link #state states} may be of the same files, which nobody has changed, wherever they were listed. */
    public static boolean isSameState(long one, long other) {
        return FileVersion.isSame(one, other);
    }
}
