package dev.jangada.benchmarks.floor;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads and writes files of lines. */
final class TextFiles {
    private TextFiles() {}

    /** Applies a query to the lines of a file, which the JDK divides among all cores. */
    static <R> R query(Path file, Function<Stream<String>, R> query) {
        try (Stream<String> lines = Files.lines(file)) {
            return query.apply(lines.parallel());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Applies a query to the rows of a tab-separated file. */
    static <T, R> R query(Path file, Function<String[], T> parse, Function<Stream<T>, R> query) {
        return query(file, lines -> query.apply(lines.map(line -> parse.apply(line.split("\t")))));
    }

    static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    static void write(Path file, Stream<String> lines) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (String line : (Iterable<String>) lines::iterator) {
                out.write(line);
                out.write('\n');
            }
        }
    }
}
