package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.formats.InputWindow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The first whole lines of a file, from which its dialect is guessed. Immutable. */
final class CsvHead {
    /** A first line may be this long, however few bytes are wanted. */
    private static final int MAX_FIRST_LINE_BYTES = 16 << 20;

    /** The separator, the titles and the header show in this many lines, or in this many bytes if lines are long. */
    private static final int FIRST_LINES = 300;

    private static final int FIRST_BYTES = 32 << 10;
    private static final int MIN_LINES = 8;

    private final String fileName;
    private final byte[] bytes;
    private final boolean isWhole;

    private CsvHead(String fileName, byte[] bytes, boolean isWhole) {
        this.fileName = fileName;
        this.bytes = bytes;
        this.isWhole = isWhole;
    }

    /** Receives the records of a head, and returns whether it wants another. */
    interface Visitor {
        boolean visit(RecordScanner scanner) throws IOException;
    }

    static CsvHead of(InputRange file, int size) throws IOException {
        InputWindow window = InputWindow.ofText(file, 0, true);
        for (int wanted = size; ; wanted *= 4) {
            boolean isCut = window.require(wanted);
            int end = isCut ? window.start() + wanted : window.limit();
            while (isCut && end > window.start() && !RowFilter.isLineBreak(window.bytes()[end - 1])) {
                end--;
            }
            if (!isCut || end > window.start() || wanted >= MAX_FIRST_LINE_BYTES) {
                return new CsvHead(file.fileName(), Arrays.copyOfRange(window.bytes(), window.start(), end), !isCut);
            }
        }
    }

    String fileName() {
        return fileName;
    }

    byte[] bytes() {
        return bytes;
    }

    /** Returns the first bytes as text. */
    String start() {
        return new String(bytes, 0, Math.min(bytes.length, Long.SIZE), UTF_8);
    }

    boolean has(char character) {
        return ByteScan.find(bytes, 0, bytes.length, (byte) character) < bytes.length;
    }

    /** Returns whether a character is in the part of the head that every file has. It is quicker than {@link #has}. */
    boolean hasNearStart(char character) {
        return ByteScan.find(bytes, 0, nearStart(), (byte) character) < nearStart();
    }

    private int nearStart() {
        return Math.min(bytes.length, CsvLayouts.HEAD_BYTES);
    }

    /** Searches the whole head if {@code readsAll}, and else only near its start. */
    boolean hasBackslashBeforeQuote(boolean readsAll) {
        int end = readsAll ? bytes.length : nearStart();
        for (int at = 0; at < end; at++) {
            at = ByteScan.find(bytes, at, end, (byte) '\\');
            if (at + 1 < end && bytes[at + 1] == '"') {
                return true;
            }
        }
        return false;
    }

    /** Visits the records in a dialect. Returns false if a quote is never closed, or a record is too long. */
    boolean scan(CsvDialect dialect, Visitor visitor) throws IOException {
        try {
            RecordScanner scanner =
                    new RecordScanner(dialect, new ByteArrayRange(fileName, bytes, 0, bytes.length, false));
            for (boolean isWanted = true; isWanted && scanner.next(Long.MAX_VALUE); ) {
                isWanted = visitor.visit(scanner);
            }
            return true;
        } catch (FormatException e) {
            return false;
        }
    }

    /** Returns whether the file has no further lines. */
    boolean isWhole() {
        return isWhole;
    }

    /** Returns whether a scan has left the first lines, after it has seen some number of them. */
    static boolean isPastFirstLines(int lines, RecordScanner scanner) {
        return lines >= FIRST_LINES || (lines >= MIN_LINES && scanner.offset() > FIRST_BYTES);
    }

    /** Returns the first records that are not empty. */
    List<Line> firstLines(CsvDialect dialect) throws IOException {
        return firstLines(dialect, FIRST_LINES);
    }

    List<Line> firstLines(CsvDialect dialect, int limit) throws IOException {
        List<Line> lines = new ArrayList<>();
        FieldSplitter splitter = new FieldSplitter(dialect);
        boolean[] followsEmptyRow = {false};
        scan(dialect, scanner -> {
            boolean isEmpty = RowFilter.isEmpty(scanner.record(), dialect);
            if (!isEmpty) {
                lines.add(new Line(scanner, splitter, followsEmptyRow[0]));
            }
            followsEmptyRow[0] = isEmpty;
            return lines.size() < limit && !isPastFirstLines(lines.size(), scanner);
        });
        return lines;
    }

    /** Returns the number of lines before an offset. */
    int linesBefore(long offset) {
        return (int) new String(bytes, 0, (int) offset, UTF_8)
                .replace("\r\r\n", "\n")
                .lines()
                .count();
    }
}
