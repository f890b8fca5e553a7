package dev.jangada.engine.decode;

import java.io.IOException;
import java.io.Reader;

/**
 * A reader of UTF-16 that fails where something else was appended to it. Nearly any two bytes are a character there, so a decoder does not
 * notice. Owned by one thread.
 */
final class JoinedTextGuard extends Reader {
    /** The mark of the other byte order, which is no character. */
    private static final char SWAPPED_MARK = '\ufffe';
    /** The first three bytes of gzip and no flags, or only that of a name, in both byte orders. */
    private static final int[] GZIP = {0x8b1f_0008, 0x8b1f_0808, 0x1f8b_0800, 0x1f8b_0808};
    /** From so many characters in a row that are two of ASCII each, one with an LF behind them ends a line of single bytes. */
    private static final int ENOUGH = 3;

    private final Reader text;
    private char before;
    private int pairs;

    JoinedTextGuard(Reader text) {
        this.text = text;
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        int read = text.read(target, offset, length);
        for (int i = offset; i < offset + read; i++) {
            if (target[i] > '~' || target[i] == '\b') {
                check(target[i]);
            } else {
                pairs = 0;
            }
            before = target[i];
        }
        return read;
    }

    private void check(char next) throws IOException {
        if (next == SWAPPED_MARK) {
            throw new IOException("it goes on in the other byte order");
        }
        for (int magic : GZIP) {
            if (((before << Character.SIZE) | next) == magic) {
                throw new IOException("it goes on as gzip");
            }
        }
        int high = next >> Byte.SIZE;
        // Else it would be Chinese or Japanese, and then Gurmukhi within the same word.
        if (high == '\n' && pairs >= ENOUGH) {
            throw new IOException("it goes on as text of single bytes");
        }
        int low = next & 0xff;
        boolean isPair = isPrintable(high) && (isPrintable(low) || low == '\n');
        pairs = isPair ? Math.min(ENOUGH, pairs + 1) : 0;
    }

    private static boolean isPrintable(int ascii) {
        return ascii >= ' ' && ascii <= '~';
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
