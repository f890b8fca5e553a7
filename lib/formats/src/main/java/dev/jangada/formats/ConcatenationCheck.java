package dev.jangada.formats;

import static dev.jangada.formats.Signature.matches;

import dev.jangada.api.format.FormatException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * Rejects a text file that continues with a compressed or UTF-16 file. The command {@code cat access.log*} produces
 * such a file from rotated logs.
 */
final class ConcatenationCheck {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOW = 0x0101010101010101L;
    private static final long HIGH = 0x8080808080808080L;
    private static final long BACKSPACES = '\b' * LOW;

    /** The second byte of each signature that is searched for. The table rules out most positions with one lookup. */
    private static final boolean[] SECOND_BYTES = new boolean[1 << Byte.SIZE];

    static {
        "\u008bZ7\u00b5*\"\u00fe\u00ff".chars().forEach(second -> SECOND_BYTES[second] = true);
    }

    private ConcatenationCheck() {}

    /**
     * Searches {@code bytes[from..to)} for the start of another file.
     *
     * @param position the offset of {@code bytes[from]} in the file
     * @throws FormatException if one is found
     */
    static void check(String fileName, byte[] bytes, int from, int to, long position) throws FormatException {
        if (hasNoNulOrBackspace(bytes, from, to)) {
            return;
        }
        for (int at = from; at <= to - Integer.BYTES; at++) {
            Optional<String> format = SECOND_BYTES[bytes[at + 1] & 0xff] ? formatAt(bytes, at, to) : Optional.empty();
            if (format.isPresent()) {
                throw new FormatException("file " + fileName + " continues as " + format.get() + " at byte offset "
                        + (position + at - from) + ": give the job the original files instead of their concatenation");
            }
        }
    }

    private static Optional<String> formatAt(byte[] bytes, int at, int to) {
        return startsUtf16(bytes, at, to)
                ? Optional.of("UTF-16")
                : Compression.detect(bytes, at, to).map(Compression::label);
    }

    /** Returns whether a UTF-16 byte order mark is followed by two Latin-1 characters. The mark alone is too short. */
    private static boolean startsUtf16(byte[] bytes, int at, int to) {
        boolean isLittleEndian = matches(bytes, at, to, "\u00ff\u00fe");
        if (to - at < 3 * Character.BYTES || !(isLittleEndian || matches(bytes, at, to, "\u00fe\u00ff"))) {
            return false;
        }
        int low = at + (isLittleEndian ? 2 : 3);
        int high = at + (isLittleEndian ? 3 : 2);
        return bytes[high] == 0 && bytes[high + 2] == 0 && isText(bytes[low] & 0xff) && isText(bytes[low + 2] & 0xff);
    }

    private static boolean isText(int character) {
        return (character >= '\t' && character <= '\r') || character >= ' ';
    }

    /**
     * The fast path. Text has no byte 0 or 8, while the gzip signature has one, and so does one in 128 bytes of
     * compressed data. Tests eight bytes at a time (Warren, Hacker's Delight, section 6-1).
     */
    private static boolean hasNoNulOrBackspace(byte[] bytes, int from, int to) {
        long zeros = 0;
        int at = from;
        for (int end = to - (Long.BYTES - 1); at < end; at += Long.BYTES) { // see ByteScan.count for the loop's form
            long word = (long) LONG.get(bytes, at) & ~BACKSPACES;
            zeros |= (word - LOW) & ~word;
        }
        boolean hasNone = (zeros & HIGH) == 0;
        for (; at < to; at++) {
            hasNone &= bytes[at] != 0 && bytes[at] != '\b';
        }
        return hasNone;
    }
}
