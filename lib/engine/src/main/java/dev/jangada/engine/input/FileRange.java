package dev.jangada.engine.input;

import dev.jangada.storage.InputFile;

/**
 * A part of an input file. The records that <b>start</b> in it belong to it, so reading may go beyond its end.
 *
 * @param path where storage finds the file
 * @param displayName the file as the user knows it
 * @param offset where the range starts
 * @param length how long it is
 * @param firstLine the number of the first line that starts in it, from 1; 0 when lines are not numbered
 * @param version the file's content when the job was planned, as storage tells it
 */
public record FileRange(String path, String displayName, long offset, long length, long firstLine, long version) {

    /** The version of a file that nobody looked at. */
    static final long ANY_VERSION = 0;

    /** Rejects negative numbers. */
    public FileRange {
        if (offset < 0 || length < 0 || firstLine < 0) {
            throw new IllegalArgumentException("negative range " + offset + " + " + length + " of " + path);
        }
    }

    /** A part of a file that was listed. */
    public static FileRange of(InputFile file, long offset, long length) {
        return new FileRange(file.path(), file.displayName(), offset, length, 0, file.version());
    }

    /** The same range with its first line's number. */
    FileRange withFirstLine(long number) {
        return new FileRange(path, displayName, offset, length, number, version);
    }

    /** Where the range ends. */
    public long end() {
        return offset + length;
    }
}
