package dev.jangada.pipe;

import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.function.Consumer;

/**
 * Splits the output of a command into lines. Each line is a view of an array that is never reused. Owned by one thread.
 */
final class LineSplitter {
    static final int MAX_LINE_BYTES = 64 << 20;

    /** The output buffers of C, Go, Rust and Java have a multiple of this size, and are written when they are full. */
    private static final int BUFFER_BYTES = 4096;

    /** How messages refer to the command. */
    private final String subject;

    private final Consumer<Utf8> lines;

    /** The start of a line that continues in the next block. */
    private ByteSink pending = new ByteSink(0);

    private long bytes;

    LineSplitter(String subject, Consumer<Utf8> lines) {
        this.subject = subject;
        this.lines = lines;
    }

    void accept(byte[] block) {
        bytes += block.length;
        int start = 0;
        while (true) {
            int end = ByteScan.find(block, start, block.length, (byte) '\n');
            if (end < block.length && pending.length() == 0) {
                lines.accept(Utf8.wrap(block, start, end - start));
            } else {
                append(block, start, end);
                if (end == block.length) {
                    return;
                }
                emitPending();
            }
            start = end + 1;
        }
    }

    private void append(byte[] block, int from, int to) {
        if (pending.length() + to - from > MAX_LINE_BYTES) {
            throw CommandException.permanent(subject + " wrote a line of more than " + (MAX_LINE_BYTES >> 20)
                    + " MiB: make it write smaller records, each followed by a line feed");
        }
        pending.write(block, from, to - from);
    }

    private void emitPending() {
        Utf8 line = Utf8.wrap(pending.bytes(), 0, pending.length());
        pending = new ByteSink(0);
        lines.accept(line);
    }

    /** Passes on a last line that has no line feed. Call this only if the command has succeeded. */
    void finish() {
        if (pending.length() > 0 && bytes % BUFFER_BYTES == 0) {
            throw CommandException.retryable("the output of " + subject + " stops within a line after"
                    + " exactly " + bytes + " bytes, so its last buffer was probably lost: flush the output before"
                    + " exiting, and end the last line with a line feed");
        } else if (pending.length() > 0) {
            emitPending();
        }
    }
}
