package dev.jangada.benchmarks.trial;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The number of some lines, and the sum of a 64-bit hash of each. A lost, repeated or changed line changes the sum, and
 * the order does not. Owned by one thread.
 */
final class LineSum {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int BUFFER_BYTES = 1 << 20;

    private long lines;
    private long sum;
    private boolean isSorted = true;

    /** The finalizer of SplitMix64 (Steele, Lea and Flood, 2014). */
    static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    /** Adds a line without its line feed. */
    void add(byte[] bytes, int from, int to) {
        long hash = (long) to - from;
        int at = from;
        for (; at + Long.BYTES <= to; at += Long.BYTES) {
            hash = mix(hash + (long) WORDS.get(bytes, at));
        }
        for (; at < to; at++) {
            hash = mix(hash + bytes[at]);
        }
        lines++;
        sum += hash;
    }

    /** Reads the parts of an output in the order of their names. */
    static LineSum ofOutput(Path directory) throws IOException {
        List<Path> parts;
        try (Stream<Path> files = Files.list(directory)) {
            parts = files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList();
        }
        LineSum all = new LineSum();
        byte[] last = new byte[0];
        for (Path part : parts) {
            try (InputStream in = Files.newInputStream(part)) {
                last = all.addAll(in, last);
            }
        }
        return all;
    }

    /** Adds the lines of a stream, which follow another line. Returns the last line. */
    private byte[] addAll(InputStream in, byte[] before) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        byte[] last = before;
        int kept = 0;
        for (int read; (read = in.readNBytes(buffer, kept, buffer.length - kept)) > 0; ) {
            int end = kept + read;
            int start = 0;
            for (int at = kept; at < end; at++) {
                if (buffer[at] == '\n') {
                    byte[] line = Arrays.copyOfRange(buffer, start, at);
                    isSorted &= Arrays.compareUnsigned(last, line) <= 0;
                    add(line, 0, line.length);
                    last = line;
                    start = at + 1;
                }
            }
            kept = end - start;
            System.arraycopy(buffer, start, buffer, 0, kept);
        }
        if (kept > 0) {
            throw new IOException("a part does not end with a line feed");
        }
        return last;
    }

    long lines() {
        return lines;
    }

    /** Returns whether the lines of an output were in the order of their bytes. */
    boolean isSorted() {
        return isSorted;
    }

    boolean hasSameLines(LineSum other) {
        return lines == other.lines && sum == other.sum;
    }
}
