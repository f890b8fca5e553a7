package dev.jangada.tables.csv;

import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.text.Utf8;

/**
 * Finds the fields of consecutive simple rows in one pass. Owned by one thread.
 *
 * <p>A row is simple if it is complete, has the expected number of fields, and needs no unescaping. Its fields may be
 * quoted. A batch ends before any other row, which {@link RecordScanner} and {@link FieldSplitter} then read. The batch
 * therefore never has to report an error.
 */
final class RowBatch {
    /** A batch has at most this many fields, unless one row has more. They stay in the processor's cache. */
    private static final int MAX_FIELDS = 4_096;

    private static final int MAX_ROWS = 256;

    private final int columns;
    private final int capacity;
    private final byte separator;
    private final byte comment;
    private final boolean allowsQuotes;
    private final boolean allowsLineBreaks;
    private final int maxRecordBytes;
    private final CsvDialect dialect;

    /** The index of the byte before the first field, and then of the separator or line feed after each field. */
    private final int[] ends;

    private byte[] bytes = {};
    private int rows;

    RowBatch(CsvDialect dialect, int columns) {
        this.columns = columns;
        this.capacity = Math.max(1, Math.min(MAX_ROWS, MAX_FIELDS / Math.max(1, columns)));
        this.separator = (byte) dialect.separator();
        this.allowsQuotes = dialect.quoting() != CsvDialect.Quoting.NONE;
        this.allowsLineBreaks = !dialect.has(CsvDialect.Trait.ASSUMED_QUOTES);
        this.dialect = dialect;
        this.comment = (byte) dialect.layout().comment();
        this.maxRecordBytes = dialect.maxRecordBytes();
        this.ends = new int[1 + capacity * columns + Long.SIZE]; // A row's length is checked after each block.
    }

    /** Returns the maximum number of rows. */
    int capacity() {
        return capacity;
    }

    /**
     * Replaces the batch with the simple rows at the start of {@code text[from..to)}, and returns their number.
     *
     * @param startLimit the index before which each row must start
     */
    int scan(byte[] text, int from, int to, long startLimit) {
        bytes = text;
        rows = 0;
        if (from < startLimit && !dialect.has(CsvDialect.Trait.PADDED)) {
            ends[0] = from - 1;
            findEnds(from, to, startLimit);
        }
        return rows;
    }

    private void findEnds(int from, int to, long startLimit) {
        byte[] text = bytes;
        int[] found = ends;
        int count = 1;
        boolean isQuoted = false;
        for (int block = from; block < to && count <= (rows + 1) * columns; block += Long.SIZE) {
            long marks = ByteScan.delimiters(text, block, Math.min(to - block, Long.SIZE), separator, (byte) '"');
            for (; marks != 0; marks &= marks - 1) {
                int at = block + Long.numberOfTrailingZeros(marks);
                byte next = text[at];
                if (next == separator && !isQuoted) {
                    found[count++] = at;
                } else if (next == '\n' && !isQuoted) {
                    found[count++] = at;
                    if (!addRow(count, at) || rows == capacity || at + 1 >= startLimit) {
                        return;
                    }
                } else if (next == '"') {
                    if (!allowsQuotes || !(isQuoted ? endsField(at + 1, to) : at == found[count - 1] + 1)) {
                        return;
                    }
                    if (isQuoted && hasEscape(found[count - 1] + 1, at)) {
                        return;
                    }
                    isQuoted = !isQuoted;
                } else if (isQuoted && !allowsLineBreaks && RowFilter.isLineBreak(next)) {
                    return;
                } else if (next == '\r' && !isQuoted && (at + 1 == to || text[at + 1] != '\n')) {
                    return;
                }
            }
        }
    }

    /**
     * Adds the row that ends with a line feed, if it has the right number of fields and is neither too long, nor a
     * comment, nor empty.
     */
    private boolean addRow(int count, int lineFeed) {
        if (count != 1 + (rows + 1) * columns
                || lineFeed - ends[rows * columns] > maxRecordBytes
                || bytes[ends[rows * columns] + 1] == comment
                || isEmpty(ends[rows * columns] + 1, lineFeed)) {
            return false;
        }
        rows++;
        return true;
    }

    private boolean isEmpty(int from, int to) {
        byte first = bytes[from];
        return (first <= ' ' || first == separator) && RowFilter.isEmpty(Utf8.wrap(bytes, from, to - from), dialect);
    }

    private boolean hasEscape(int from, int to) {
        return dialect.hasBackslashEscapes() && ByteScan.find(bytes, from, to, (byte) '\\') < to;
    }

    private boolean endsField(int at, int to) {
        return at < to && (bytes[at] == separator || bytes[at] == '\n' || bytes[at] == '\r');
    }

    int rows() {
        return rows;
    }

    /** Returns the array that holds the rows. */
    byte[] bytes() {
        return bytes;
    }

    /** Returns the length of a row with its line break. */
    int length(int row) {
        return ends[(row + 1) * columns] - ends[row * columns];
    }

    /** Returns the index of a field's first byte, which is a quote if the field is quoted. */
    int start(int row, int column) {
        return ends[row * columns + column] + 1;
    }

    /** Returns the index after a field and its closing quote. */
    int end(int row, int column) {
        int end = ends[row * columns + column + 1];
        return column == columns - 1 && end > start(row, column) && bytes[end - 1] == '\r' ? end - 1 : end;
    }
}
