package dev.jangada.scripts.streaming;

import dev.jangada.api.text.Utf8;

/** The rule for line endings in script jobs. */
public final class Lines {
    private Lines() {}

    /** Drops the CR of a line that ended with CRLF. Any other CR stays. */
    public static Utf8 withoutCr(Utf8 line) {
        int last = line.length() - 1;
        return last >= 0 && line.byteAt(last) == '\r' ? line.slice(0, last) : line;
    }
}
