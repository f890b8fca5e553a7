package dev.jangada.engine.input;

import dev.jangada.engine.decode.FileDecoder;
import dev.jangada.engine.task.InputException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Detects a compressed stream that begins where a line should, as {@code cat access.log*} makes of rotated logs. */
final class PackedWithin {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long TABS = 0x0909090909090909L;
    private static final long HIGH = 0x8080808080808080L;

    private PackedWithin() {}

    /**
     * Looks at the lines that begin in the new bytes of a window, or just before them.
     *
     * @param fresh the index of the first new byte
     * @throws InputException if one of them is such a stream
     */
    static void refuse(FileInput input, int fresh) throws InputException {
        byte[] bytes = input.bytes();
        int from = Math.max(input.start(), fresh - FileDecoder.COMPRESSION_HEAD);
        if (isText(bytes, from, input.limit())) {
            return;
        }
        for (int line = from == input.start() ? from : nextLine(input, from - 1);
                line < input.limit();
                line = nextLine(input, line)) {
            String compression = FileDecoder.compressionAt(bytes, line, input.limit());
            if (compression != null) {
                throw new InputException("file " + input.range().displayName() + " goes on as " + compression
                        + " at byte offset " + (input.position() + line - input.start())
                        + ": give the job the files that were joined, or unpack them before you join them");
            }
        }
    }

    private static int nextLine(FileInput input, int from) {
        int found = Newlines.find(input.bytes(), from, input.limit());
        return found < 0 ? input.limit() : found + 1;
    }

    /** Whether no byte is below tab, as one in thirty packed ones is (SWAR, after Warren, Hacker's Delight, 6-1). */
    private static boolean isText(byte[] bytes, int from, int to) {
        long below = 0;
        int at = from;
        for (; at + Long.BYTES <= to; at += Long.BYTES) {
            long word = (long) LONG.get(bytes, at);
            below |= (word - TABS) & ~word;
        }
        boolean isText = (below & HIGH) == 0;
        for (; at < to; at++) {
            isText &= Byte.toUnsignedInt(bytes[at]) >= '\t';
        }
        return isText;
    }
}
