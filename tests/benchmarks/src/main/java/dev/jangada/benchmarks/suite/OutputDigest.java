package dev.jangada.benchmarks.suite;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A digest of a job's output that is independent of the system that wrote it and of the number of parts.
 *
 * @param lines the number of lines
 * @param bytes the number of bytes
 * @param digest the sum of the FNV-1a hashes of all lines, weighted by position if the order matters
 */
record OutputDigest(long lines, long bytes, long digest) {
    private static final long FNV_START = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;
    private static final int BUFFER_BYTES = 1 << 20;
    private static final double MILLION = 1e6;
    private static final Pattern FRACTION = Pattern.compile("-?[0-9]+(\\.[0-9]+([eE][-+]?[0-9]+)?|[eE][-+]?[0-9]+)");

    /** Digests a file, or the {@code part-*} files of a directory in name order. */
    static OutputDigest of(Path output, boolean isOrdered) throws IOException {
        Sum sum = new Sum(isOrdered);
        for (Path part : parts(output)) {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(part), BUFFER_BYTES)) {
                sum.addAll(in);
            }
        }
        return new OutputDigest(sum.lines, sum.bytes, sum.digest);
    }

    /** Digests tab-separated output, rounding floating-point columns to six decimals. */
    static OutputDigest ofFractions(Path output) throws IOException {
        Sum sum = new Sum(false);
        for (Path part : parts(output)) {
            try (BufferedReader lines = Files.newBufferedReader(part)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    byte[] bytes = rounded(line).getBytes(StandardCharsets.UTF_8);
                    sum.add(bytes, bytes.length);
                }
            }
        }
        return new OutputDigest(sum.lines, sum.bytes, sum.digest);
    }

    private static String rounded(String line) {
        StringBuilder rounded = new StringBuilder(line.length());
        for (String column : line.split("\t", -1)) {
            boolean isFraction = !column.isEmpty()
                    && Character.isDigit(column.charAt(column.length() - 1))
                    && FRACTION.matcher(column).matches();
            rounded.append(isFraction ? String.valueOf(Math.round(Double.parseDouble(column) * MILLION)) : column)
                    .append('\t');
        }
        return rounded.append('\n').toString();
    }

    /** Returns a file itself, or the {@code part-*} files of a directory in name order. */
    static List<Path> parts(Path output) throws IOException {
        if (Files.isRegularFile(output)) {
            return List.of(output);
        }
        try (Stream<Path> files = Files.list(output)) {
            return files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList();
        }
    }

    private static final class Sum {
        private final boolean isOrdered;
        private long lines;
        private long bytes;
        private long digest;
        private long line = FNV_START;

        Sum(boolean isOrdered) {
            this.isOrdered = isOrdered;
        }

        void addAll(InputStream in) throws IOException {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                add(buffer, read);
            }
        }

        void add(byte[] buffer, int length) {
            bytes += length;
            for (int i = 0; i < length; i++) {
                if (buffer[i] == '\n') {
                    lines++;
                    digest += isOrdered ? line * (2 * lines + 1) : line;
                    line = FNV_START;
                } else {
                    line = (line ^ (buffer[i] & 0xff)) * FNV_PRIME;
                }
            }
        }
    }
}
