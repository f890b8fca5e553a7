package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.text.Utf8;
import dev.jangada.tables.csv.CsvDialect.Trait;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the notes below a table of numbers from its last rows. A note has text in its first field only, and stands
 * below a row of totals or an empty row. Owned by one thread.
 */
final class Footer {
    /** The most lines of a footer with several fields. */
    static final int MAX_LINES = 20;

    /** The most lines with one field, apart from those that {@link RowFilter#isFooter} knows. */
    static final int MAX_NOTES = 200;

    static final int MAX_LINE_BYTES = 2_000;

    /** A colon, a date, the mark of a footnote or a sentence. The name of a thing rarely has one. */
    private static final Pattern NOTE =
            Pattern.compile(":( |$)|[0-9][-./][0-9]{1,2}[-./][0-9]|^[*#\u00a9]|( [^ ]++){5}");

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"");

    private final CsvDialect dialect;
    private final InputRange range;
    private final FieldSplitter splitter;
    private final int width;

    /** The last row with a number, if it is at the end of the file. */
    private @Nullable Line above;

    private TotalRow.@Nullable Kind kindOfAbove;
    private boolean hasEmptyRow;

    /** Whether the summary has begun, or null before the first line near the end. */
    private @Nullable Boolean isInSummary;

    /** What a line at the end of a file is. */
    enum Role {
        ROW,
        NOTE,
        UNCLEAR
    }

    Footer(CsvDialect dialect, InputRange range, int width) {
        this.dialect = dialect;
        this.range = range;
        this.splitter = new FieldSplitter(dialect);
        this.width = width;
    }

    /** Returns whether a line may stand below the totals: it is a comment, or has one or two fields but no number. */
    static boolean mayHave(Utf8 line, CsvDialect dialect) {
        String text = line.toString(UTF_8);
        if (RowFilter.isComment(text) || text.indexOf(dialect.layout().comment()) == 0) {
            return true;
        }
        String plain = QUOTED.matcher(text)
                .replaceAll(field -> FieldKind.of(field.group().replace("\"", "")) == FieldKind.NUMBER ? "0" : "x");
        List<String> fields = Stream.of(plain.replace(dialect.separator(), '\n').split("\n", -1))
                .filter(field -> !field.isBlank())
                .limit(3)
                .toList();
        return fields.size() < 3 && fields.stream().noneMatch(field -> FieldKind.of(field.strip()) == FieldKind.NUMBER);
    }

    void passEmptyRow() {
        hasEmptyRow = true;
    }

    /** Judges the next of the lines at the end of the file. */
    Role pass(Line line) throws IOException {
        if (remember(line) || line.usedWidth() != 1 || line.kind(0) != FieldKind.TEXT) {
            return Role.ROW;
        } else if (above == null && range.start() > 0) {
            lookBack(line.offset());
        }
        Line last = above;
        if (last == null || width == 1) {
            return Role.ROW;
        }
        boolean isKept = dialect.has(Trait.KEEPS_TOTALS);
        if (!hasEmptyRow && !isTotal(last)) {
            return Role.ROW;
        } else if (NOTE.matcher(line.field(0)).find()
                || last.kind(0).isValue()
                || (line.width() < width && !dialect.layout().isRagged())) {
            return Role.NOTE;
        }
        return isKept ? Role.ROW : isTotal(last) ? Role.NOTE : Role.UNCLEAR;
    }

    /** Returns whether a line that has just been passed has the totals of the rows above it. */
    boolean isTotal(Line line) throws IOException {
        return judge(line) != TotalRow.Kind.ROW;
    }

    /** Judges a line that has just been passed. */
    TotalRow.Kind judge(Line line) throws IOException {
        Line last = above;
        if (last == null || last.offset() != line.offset()) {
            return TotalRow.Kind.ROW;
        }
        TotalRow.Kind known = kindOfAbove;
        TotalRow.Kind found = known == null ? TotalRow.judge(line.offset(), line.fields(), dialect, range) : known;
        kindOfAbove = found;
        return found;
    }

    /**
     * Returns whether the current line of a scanner, which is near the end, has the totals of the table or stands below
     * them, as {@code Average,54.5} does. A label that recurs is a value of its column.
     */
    boolean isSummary(Line line, RecordScanner scanner) throws IOException {
        if (dialect.has(Trait.KEEPS_TOTALS)) {
            return false;
        }
        Boolean known = isInSummary;
        boolean hasBegun = known == null ? hasSummaryBeforeRange(line.offset()) : known;
        hasBegun = hasBegun || startsSummary(line, scanner);
        isInSummary = hasBegun;
        return hasBegun;
    }

    private boolean startsSummary(Line line, RecordScanner scanner) throws IOException {
        return TotalRow.addsUpAllRows(line, dialect, range)
                && scanner.rest()
                        .lines()
                        .flatMap(text -> Stream.of(text.split(Pattern.quote(String.valueOf(dialect.separator())), -1)))
                        .noneMatch(field -> field.replace("\"", "").strip().equals(line.firstText()));
    }

    private boolean hasSummaryBeforeRange(long offset) throws IOException {
        if (range.start() == 0 || offset - range.start() > maxBytes()) {
            return false;
        }
        RecordScanner scanner = scannerBefore(offset);
        while (scanner.next(offset)) {
            if (scanner.isNearEnd() && startsSummary(new Line(scanner, splitter, false), scanner)) {
                return true;
            }
        }
        return false;
    }

    private long maxBytes() {
        return dialect.maxRecordBytes() + (long) (MAX_LINES + MAX_NOTES) * MAX_LINE_BYTES;
    }

    private RecordScanner scannerBefore(long offset) throws IOException {
        RecordScanner scanner = new RecordScanner(dialect, range);
        Header.read(dialect, scanner, splitter);
        scanner.expectFooter();
        scanner.seek(Math.max(0, offset - maxBytes()));
        return scanner;
    }

    private boolean remember(Line line) {
        boolean hasNumber = IntStream.range(0, line.width()).anyMatch(i -> line.kind(i) == FieldKind.NUMBER);
        if (hasNumber) {
            above = line;
            kindOfAbove = null;
        }
        hasEmptyRow &= !hasNumber && line.usedWidth() == 1;
        return hasNumber;
    }

    /** Passes the lines before an offset, which may belong to another range. */
    private void lookBack(long offset) throws IOException {
        RecordScanner scanner = scannerBefore(offset);
        while (scanner.next(offset)) {
            if (RowFilter.isEmpty(scanner.record(), dialect)) {
                hasEmptyRow |= !dialect.keepsEmptyRows();
            } else if (scanner.syntaxError() == null
                    && !RowFilter.isCommentAmongRows(scanner.record(), dialect, splitter, width)
                    && scanner.isNearEnd()
                    && scanner.isAtEnd()) {
                remember(new Line(scanner, splitter, false));
            }
        }
    }
}
