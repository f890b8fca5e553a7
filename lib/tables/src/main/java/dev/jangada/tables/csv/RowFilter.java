package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.InputNote;
import dev.jangada.tables.csv.CsvDialect.Trait;
import dev.jangada.tables.model.RowProblem;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Moves a scanner past the lines that are no rows: empty rows, comments, and the notes and totals at the end of a file.
 * What it decides about a line is the same wherever a file is split. Surveys and readers share it. Owned by one thread.
 */
final class RowFilter {
    /** DOS ends a file with this character. */
    private static final byte END_OF_FILE = 0x1a;

    /** What psql and sqlcmd print below a table, the fence of Markdown, and the notes of statistical offices. */
    private static final Pattern FOOTER = Pattern.compile(
            "\\([0-9]++ rows?( affected)?\\)|```"
                    + "|\"?(\u00a9|(sources?|notes?|quelle|fonte|fuente|bron|(generated|exported)( on| at| by)?) ?:).*",
            Pattern.CASE_INSENSITIVE);

    private static final String UNCLEAR = "the last row, %s, may be a note below the table";
    private static final String TOTALS = "the last row, %s, looks like the totals of the others";
    private static final String SUBTOTALS = TOTALS + ", and there are subtotals above it";
    private static final String SUMMARY = "the row %s belongs to a summary that starts with the totals of the table";

    private final CsvDialect dialect;
    private final InputRange range;
    private final RecordScanner scanner;
    private final FieldSplitter splitter;
    private final int width;
    private final Footer footer;
    private @Nullable RowProblem problem;
    private long bytesRead;

    RowFilter(CsvDialect dialect, InputRange range, RecordScanner scanner, int width) {
        this.dialect = dialect;
        this.range = range;
        this.scanner = scanner;
        this.splitter = new FieldSplitter(dialect);
        this.width = width;
        this.footer = new Footer(dialect, range, width);
        if (width > 1 && !dialect.has(Trait.VERBATIM)) {
            scanner.expectFooter();
        }
    }

    static boolean isLineBreak(byte next) {
        return next == '\n' || next == '\r';
    }

    /** Returns whether a byte can be a part of an empty row. */
    static boolean isBlank(byte next, CsvDialect dialect) {
        return next == dialect.separator() || next == ' ' || next == '\t' || next == END_OF_FILE || isLineBreak(next);
    }

    /** Returns whether a record has only separators and spaces. */
    static boolean isEmpty(Utf8 record, CsvDialect dialect) {
        for (int i = 0; i < record.length(); i++) {
            if (!isBlank(record.byteAt(i), dialect)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a line starts as a comment does, and not as a color or a tag. */
    static boolean isComment(String line) {
        return line.equals("#") || line.startsWith("# ") || line.startsWith("##");
    }

    /** Returns whether a line is a note, if it is at the end of a file. */
    static boolean isFooter(Utf8 line, CsvDialect dialect) {
        int end = line.length();
        while (end > 0 && isBlank(line.byteAt(end - 1), dialect)) {
            end--;
        }
        Utf8 text = line.slice(0, end);
        return end <= Footer.MAX_LINE_BYTES
                && isOneField(text, dialect)
                && FOOTER.matcher(text.toString(UTF_8)).matches();
    }

    /** Returns whether a line without blank bytes at its end has one field. */
    static boolean isOneField(Utf8 line, CsvDialect dialect) {
        int end = line.offset() + line.length();
        return ByteScan.find(line.bytes(), line.offset(), end, (byte) dialect.separator()) == end
                || (line.byteAt(0) == '"'
                        && ByteScan.find(line.bytes(), line.offset() + 1, end, (byte) '"') == end - 1);
    }

    /** Moves to the next row, which may be bad, unless it starts at or after {@code end}. */
    boolean next(long end) throws IOException {
        while (scanner.next(end)) {
            bytesRead += scanner.length();
            problem = null;
            if (isRow()) {
                return true;
            }
        }
        return false;
    }

    private boolean isRow() throws IOException {
        if (isEmpty(scanner.record(), dialect)) {
            if (dialect.keepsEmptyRows()) {
                return width == 1 || !scanner.record().isEmpty();
            }
            footer.passEmptyRow();
            // A blank line cannot be a row of several fields, so it is not worth a note.
            return (width == 1 || !scanner.record().isEmpty()) && leaveOut(InputNote.Kind.EMPTY_ROWS);
        }
        if (dialect.has(Trait.ASSUMED_QUOTES)) {
            checkQuotes();
        }
        if (dialect.has(Trait.VERBATIM) || scanner.syntaxError() != null) {
            return true;
        } else if (isCommentAmongRows(scanner.record(), dialect, splitter, width)) {
            return leaveOut(InputNote.Kind.COMMENTS);
        }
        return !scanner.isNearEnd() || isLastRow();
    }

    static boolean isCommentAmongRows(Utf8 record, CsvDialect dialect, FieldSplitter splitter, int width) {
        return record.byteAt(0) == '#'
                && isComment(record.toString(UTF_8))
                && !dialect.layout().isRagged()
                && splitter.texts(record).size() != width;
    }

    private boolean isLastRow() throws IOException {
        Line line = new Line(scanner, splitter, false);
        boolean isSummary = footer.isSummary(line, scanner);
        if (!scanner.isAtEnd()) {
            return !isSummary || keepsTotals(line, SUMMARY);
        }
        // In one column, only the lines that programs add are no values.
        if (isFooter(scanner.record(), dialect) && (width > 1 || !line.text().contains(":"))) {
            return leaveOut(InputNote.Kind.COMMENTS);
        }
        Footer.Role role = footer.pass(line);
        boolean isUnclear = role == Footer.Role.UNCLEAR;
        if (role == Footer.Role.NOTE || (isUnclear && dialect.has(Trait.SKIPS_TOTALS))) {
            return leaveOut(InputNote.Kind.COMMENTS);
        } else if (dialect.has(Trait.KEEPS_TOTALS)) {
            return true;
        } else if (footer.judge(line) == TotalRow.Kind.GRAND_TOTAL) {
            problem = RowProblem.of(Ambiguity.describe(
                    dialect,
                    SUBTOTALS.formatted(TextValues.quote(line.text())),
                    Ambiguity.Option.totalRow("all of them are rows, which your job can filter out,", "keep")));
            return true;
        } else if (footer.isTotal(line)) {
            return keepsTotals(line, TOTALS);
        } else if (isUnclear || (!isSummary && OddRow.is(line, dialect, range))) {
            return keepsTotals(line, UNCLEAR);
        }
        return !isSummary || keepsTotals(line, SUMMARY);
    }

    /** Leaves out a line that may be no row if the user has said so, and makes it a bad row otherwise. */
    private boolean keepsTotals(Line line, String cause) {
        problem = RowProblem.of(Ambiguity.describe(
                dialect,
                cause.formatted(TextValues.quote(line.text())),
                Ambiguity.Option.totalRow("it is left out", "skip"),
                Ambiguity.Option.totalRow("it is a row", "keep")));
        return !dialect.has(Trait.SKIPS_TOTALS);
    }

    private boolean leaveOut(InputNote.Kind kind) {
        new InputNote(kind, "", "").addTo(range);
        return false;
    }

    /** Refuses a quoted field that spans lines which would all be rows if its quotes were text. */
    private void checkQuotes() throws FormatException {
        Utf8 record = scanner.record();
        int end = record.offset() + record.length();
        if (width < 2
                || ByteScan.find(record.bytes(), record.offset(), end, (byte) '\n', (byte) '\r', (byte) '\r') == end) {
            return;
        }
        List<String> lines =
                record.toString(UTF_8).lines().filter(line -> !line.isEmpty()).toList();
        if (lines.size() > 1
                && lines.stream()
                        .allMatch(line -> line.chars()
                                        .filter(c -> c == dialect.separator())
                                        .count()
                                == width - 1)) {
            throw Ambiguity.in(
                    dialect,
                    range.fileName(),
                    "has a quoted field that spans " + lines.size() + " lines at byte offset " + scanner.offset()
                            + ", from " + TextValues.quote(lines.get(0)),
                    Ambiguity.Option.quotes("the quotes are text, and each line is a row", false),
                    Ambiguity.Option.quotes("the lines are one row", true));
        }
    }

    /** Returns why the current row may be no row, or null. */
    @Nullable
    RowProblem problem() {
        return problem;
    }

    /** Returns the length of all records that {@link #next} has passed. */
    long bytesRead() {
        return bytesRead;
    }
}
