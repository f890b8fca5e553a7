package dev.jangada.planner.graph;

import dev.jangada.api.internal.OutputNames;

/**
 * Finds the byte-order marks (U+FEFF) that some programs put before text in UTF-8. They are no part of the text, also at the start
 * of a later line, where files were joined. Thread-safe.
 */
public final class ByteOrderMarks {

    /** The length of one, in bytes. */
    public static final int BYTES = 3;

    private ByteOrderMarks() {}

    /** Whether the file at a path may have marks. A part of an output has none: there U+FEFF is what a job has written. */
    public static boolean mayBeIn(String path) {
        return !OutputNames.isPart(path);
    }

    /** How many bytes at the start of {@code bytes[from..to)} are marks: an empty file that was joined to others is one. */
    public static int length(byte[] bytes, int from, int to) {
        int at = from;
        while (to - at >= BYTES
                && bytes[at] == (byte) 0xef
                && bytes[at + 1] == (byte) 0xbb
                && bytes[at + 2] == (byte) 0xbf) {
            at += BYTES;
        }
        return at - from;
    }
}
