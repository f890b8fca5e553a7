package dev.jangada.benchmarks.floor;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.function.Consumer;

/** The current line of a TPC-H table. Columns count from 0. A quoted field may contain commas, but no quotes. */
final class CsvLine {
    private static final int MAX_COLUMNS = 16;

    private final int[] starts = new int[MAX_COLUMNS + 1];
    private String line = "";
    private int located;

    private CsvLine() {}

    /** Calls an action for each line after the header, always with the same object. */
    static void forEach(Path file, Consumer<CsvLine> action) {
        CsvLine row = new CsvLine();
        try (BufferedReader in = Files.newBufferedReader(file)) {
            in.lines().skip(1).forEach(line -> {
                row.line = line;
                row.located = 0;
                action.accept(row);
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a field with its quotes, if it has any. */
    String text(int column) {
        locate(column);
        return line.substring(starts[column], starts[column + 1] - 1);
    }

    long number(int column) {
        locate(column);
        return Long.parseLong(line, starts[column], starts[column + 1] - 1, 10);
    }

    BigDecimal decimal(int column) {
        return new BigDecimal(text(column));
    }

    LocalDate date(int column) {
        locate(column);
        int at = starts[column];
        return LocalDate.of(digits(at, 4), digits(at + 5, 2), digits(at + 8, 2));
    }

    private int digits(int from, int count) {
        return Integer.parseInt(line, from, from + count, 10);
    }

    private void locate(int column) {
        while (located <= column) {
            int from = starts[located];
            int comma = line.indexOf(',', line.charAt(from) == '"' ? line.indexOf('"', from + 1) : from);
            starts[++located] = (comma < 0 ? line.length() : comma) + 1;
        }
    }
}
