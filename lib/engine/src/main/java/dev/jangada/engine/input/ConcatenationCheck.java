package dev.jangada.engine.input;

import dev.jangada.engine.decode.FileDecoder;
import dev.jangada.engine.task.InputException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Detects text that goes on compressed or as UTF-16, as {@code cat access.log*} makes it of rotated logs. */
final class ConcatenationCheck {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOW = 0x0101010101010101L;
    private static final long HIGH = 0x8080808080808080L;
    private static final long BACKSPACES = '\b' * LOW;

    private ConcatenationCheck() {}

    /**
     * Looks for the beginning of such a file in the new bytes of a window, and just before them.
     *
     * @param fresh the index of the first new byte
     * @throws InputException if there is one
     */
    static void refuse(FileInput input, int fresh) throws InputException {
        byte[] bytes = input.bytes();
        int from = Math.max(input.start(), fresh - FileDecoder.SHORT_HEAD);
        int to = input.limit();
        if (isText(bytes, from, to)) {
            return;
        }
        for (int at = from; at < to; at++) {
            String format = FileDecoder.formatAt(bytes, at, to);
            if (format != null) {
                throw new InputException("file " + input.range().displayName() + " goes on as " + format
                        + " at byte offset " + (input.position() + at - input.start())
                        + ": give the job the files that were joined, each by itself");
            }
        }
    }

    /**
     * Whether no byte is 0 or 8. Text has none, the magic number of gzip has one, and so has one in 128 packed bytes (SWAR, after Warren,
     * Hacker's Delight, 6-1).
     */
    private static boolean isText(byte[] bytes, int from, int to) {
        long zeros = 0;
        int at = from;
        for (int end = to - (Long.BYTES - 1); at < end; at += Long.BYTES) { // see Newlines.count
            long word = (long) LONG.get(bytes, at) & ~BACKSPACES;
            zeros |= (word - LOW) & ~word;
        }
        boolean isText = (zeros & HIGH) == 0;
        for (; at < to; at++) {
            isText &= bytes[at] != 0 && bytes[at] != '\b';
        }
        return isText;
    }
}
