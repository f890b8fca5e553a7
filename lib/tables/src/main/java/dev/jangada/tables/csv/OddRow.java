package dev.jangada.tables.csv;

import dev.jangada.api.format.InputRange;
import dev.jangada.tables.csv.CsvDialect.Trait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds out whether the last row of a file is unlike all others, as a closing balance is. It leaves a column empty that
 * they fill, and it stands below an empty row or has text where they start with a number or a date.
 */
final class OddRow {
    private static final int MIN_OTHER_ROWS = 2;

    private OddRow() {}

    /** Reads the start of the file again, until a row has the same gaps. */
    static boolean is(Line last, CsvDialect dialect, InputRange file) throws IOException {
        List<Integer> gaps = new ArrayList<>(IntStream.range(0, last.width())
                .filter(column -> last.field(column).isEmpty())
                .boxed()
                .toList());
        if (gaps.isEmpty()
                || last.offset() > TotalRow.MAX_BYTES
                || dialect.keepsEmptyRows()
                || !(dialect.has(Trait.SEEKS_TOTALS) || dialect.has(Trait.SKIPS_TOTALS))
                || IntStream.range(0, last.width()).noneMatch(column -> last.kind(column) == FieldKind.NUMBER)) {
            return false;
        }
        RecordScanner scanner = new RecordScanner(dialect, file);
        FieldSplitter splitter = new FieldSplitter(dialect);
        Header.read(dialect, scanner, splitter);
        boolean hasOtherStart = last.kind(0) == FieldKind.TEXT;
        boolean isApart = false;
        int rowsApart = 0;
        int rows = 0;
        while (!gaps.isEmpty() && scanner.next(last.offset())) {
            Line row = new Line(scanner, splitter, false);
            if (row.filled() > 0) {
                gaps.removeIf(column -> row.field(column).isEmpty());
                hasOtherStart = hasOtherStart && row.kind(0).isValue();
                rowsApart += isApart ? 1 : 0;
                rows++;
            }
            isApart = row.filled() == 0;
        }
        return !gaps.isEmpty() && rows >= MIN_OTHER_ROWS && (hasOtherStart || (isApart && rowsApart == 0));
    }
}
