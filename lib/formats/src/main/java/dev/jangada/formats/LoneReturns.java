package dev.jangada.formats;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.common.OutputNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;

/**
 * Reads a file whose lines end with CR, as on old Macs, with an LF in place of each CR that no LF follows. Offsets stay
 * the same. Such a file is never split, so everything else that looks for lines needs to know only LF. Not thread-safe.
 */
final class LoneReturns extends BulkInputStream {
    /** The number of bytes at the start of a file that decide how its lines end. */
    static final int HEAD_BYTES = 64 << 10;

    private final PushbackInputStream in;

    LoneReturns(InputStream in) {
        this.in = new PushbackInputStream(in);
    }

    /** Returns false if the first bytes of a file already show that its first line ends with LF or CRLF. */
    static boolean mayEndLines(String fileName, byte[] bytes, int from, int to) {
        int at = ByteScan.find(bytes, from, to, (byte) '\n', (byte) '\r', (byte) '\r');
        while (at < to && bytes[at] == '\r') {
            at++;
        }
        return (at == to || bytes[at] != '\n') && !OutputNames.startsLikePart(fileName);
    }

    /**
     * Returns whether the first line of a file, and most others in its head, end with CR. Elsewhere a CR is a part of
     * its line, as in the log of a progress bar.
     */
    static boolean endLines(String fileName, byte[] bytes, int from, int to) {
        int end = Math.min(to, from + HEAD_BYTES);
        int excess = 0;
        for (int i = from; i < end; i++) {
            if (bytes[i] == '\n') {
                excess--;
            } else if (bytes[i] == '\r' && (i + 1 == end || bytes[i + 1] != '\n')) {
                excess++;
            }
        }
        return excess > 0 && mayEndLines(fileName, bytes, from, end);
    }

    /** Does the same for a file that is neither compressed nor in UTF-16. */
    static boolean endLines(InputRange file) throws IOException {
        byte[] head = new byte[TextEncoding.HEAD_BYTES];
        if (!mayEndLines(file.fileName(), head, 0, file.read(0, head, 0, head.length))) {
            return false;
        }
        head = new byte[HEAD_BYTES + TextEncoding.BOM_BYTES];
        int length = file.read(0, head, 0, head.length);
        int bom = Math.min(TextEncoding.BOM_BYTES, TextEncoding.bomLength(head, 0, length));
        return endLines(file.fileName(), head, bom, length);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = in.read(buffer, offset, length);
        for (int i = offset; i < offset + count; i++) {
            if (buffer[i] == '\r' && (i + 1 < offset + count ? buffer[i + 1] : peek()) != '\n') {
                buffer[i] = '\n';
            }
        }
        return count;
    }

    private int peek() throws IOException {
        int next = in.read();
        if (next >= 0) {
            in.unread(next);
        }
        return next;
    }
}
