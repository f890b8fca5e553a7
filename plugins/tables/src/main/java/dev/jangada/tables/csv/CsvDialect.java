package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.Schema;
import dev.jangada.formats.TextFormat;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;

/**
 * The options of a CSV file.
 *
 * @param separator the ASCII character between fields
 * @param quoting what quotes mean
 * @param layout which lines are rows
 * @param notation how values are written
 * @param charset UTF-8, or another encoding in which the syntax is ASCII
 * @param maxRecordBytes the limit on the length of a record
 */
public record CsvDialect(
        char separator, Quoting quoting, Layout layout, Notation notation, Charset charset, int maxRecordBytes)
        implements FileFormat {

    /** In these encodings, the second byte of a character is a digit or at least 0x40. */
    static final List<String> DOUBLE_BYTE_CHARSETS = List.of(
            "GB18030",
            "windows-31j",
            "x-windows-949",
            "x-windows-950",
            "EUC-JP",
            "Big5",
            "GBK",
            "GB2312",
            "Shift_JIS",
            "EUC-KR");

    public static final CsvDialect DEFAULT = new CsvDialect(
            ',',
            Quoting.DOUBLED,
            new Layout(0, '\0', List.of(), Repeats.FAIL, false),
            Notation.DEFAULT,
            UTF_8,
            1 << 20);

    /** How a field contains a quote. */
    public enum Quoting {
        /** The field is quoted, and the quote is doubled. */
        DOUBLED,
        /** The field is quoted, and a backslash may also escape a quote or a backslash. */
        BACKSLASH,
        /** Fields are never quoted, so a quote is an ordinary character. */
        NONE
    }

    /** What happens to a row that repeats the header. */
    public enum Repeats {
        FAIL,
        SKIP,
        KEEP
    }

    /**
     * Which lines of a file are rows.
     *
     * @param skippedLines the number of lines before the header
     * @param comment the character that starts a comment line, or 0
     * @param columns the names of the columns of a file without a header; empty if the first record has them
     * @param repeats what happens to a row that repeats the header
     * @param isRagged whether a row may lack its last fields, or have further empty ones
     */
    public record Layout(int skippedLines, char comment, List<String> columns, Repeats repeats, boolean isRagged) {}

    /** Rejects options with which records cannot be found by their bytes. */
    public CsvDialect {
        if (separator >= 0x7f || "\"\r\n\0".indexOf(separator) >= 0) {
            throw new JobDefinitionException(PrintableText.quoted(String.valueOf(separator))
                    + " cannot separate CSV fields: use an ASCII character other than a quote or a line break");
        } else if (layout.comment() >= 0x7f || ("\"\r\n" + separator).indexOf(layout.comment()) >= 0) {
            throw new JobDefinitionException(PrintableText.quoted(String.valueOf(layout.comment()))
                    + " cannot start a CSV comment: use an ASCII character other than a quote or the separator");
        } else if (layout.skippedLines() < 0) {
            throw new JobDefinitionException("the number of lines to skip cannot be " + layout.skippedLines());
        } else if (!charset.equals(UTF_8) && !hasAsciiSyntax(charset, separator, quoting)) {
            throw new JobDefinitionException("CSV with these options cannot be read in " + charset + ": convert the"
                    + " file to UTF-8 with iconv. UTF-16 with a byte order mark needs no option");
        }
    }

    private static boolean hasAsciiSyntax(Charset charset, char separator, Quoting quoting) {
        if (DOUBLE_BYTE_CHARSETS.contains(charset.name())) {
            return separator < '@' && !Character.isDigit(separator) && quoting != Quoting.BACKSLASH;
        }
        return charset.canEncode()
                && charset.newEncoder().maxBytesPerChar() == 1
                && Arrays.equals("\",\n".getBytes(charset), "\",\n".getBytes(UTF_8));
    }

    /** Returns whether the other options allow a separator. */
    public boolean allowsSeparator(char other) {
        return other != layout.comment() && (charset.equals(UTF_8) || hasAsciiSyntax(charset, other, quoting));
    }

    public List<String> columns() {
        return layout.columns();
    }

    boolean hasBackslashEscapes() {
        return quoting == Quoting.BACKSLASH;
    }

    public CsvDialect withSeparator(char other) {
        return new CsvDialect(other, quoting, layout, notation, charset, maxRecordBytes);
    }

    public CsvDialect with(Quoting other) {
        return new CsvDialect(separator, other, layout, notation, charset, maxRecordBytes);
    }

    public CsvDialect with(Notation other) {
        return new CsvDialect(separator, quoting, layout, other, charset, maxRecordBytes);
    }

    private CsvDialect with(Layout other) {
        return new CsvDialect(separator, quoting, other, notation, charset, maxRecordBytes);
    }

    public CsvDialect with(Repeats other) {
        return with(new Layout(layout.skippedLines(), layout.comment(), columns(), other, layout.isRagged()));
    }

    public CsvDialect withColumns(List<String> names) {
        return with(new Layout(
                layout.skippedLines(), layout.comment(), List.copyOf(names), layout.repeats(), layout.isRagged()));
    }

    public CsvDialect withSkippedLines(int lines) {
        return with(new Layout(lines, layout.comment(), columns(), layout.repeats(), layout.isRagged()));
    }

    public CsvDialect withComments(char start) {
        return with(new Layout(layout.skippedLines(), start, columns(), layout.repeats(), layout.isRagged()));
    }

    public CsvDialect withRaggedRows() {
        return with(new Layout(layout.skippedLines(), layout.comment(), columns(), layout.repeats(), true));
    }

    public CsvDialect withNulls(List<String> texts) {
        return with(notation.withNulls(texts));
    }

    public CsvDialect withCharset(Charset other) {
        return new CsvDialect(separator, quoting, layout, notation, other, maxRecordBytes);
    }

    public CsvDialect withMaxRecordBytes(int bytes) {
        return new CsvDialect(separator, quoting, layout, notation, charset, bytes);
    }

    @Override
    public String id() {
        return "csv";
    }

    @Override
    public boolean canSplit(InputRange file) throws IOException {
        return TextFormat.LINES.canSplit(file);
    }

    @Override
    public RowReader open(Scan scan) throws IOException {
        return new CsvRowReader(this, scan);
    }

    /** Returns a string for each column. It is optional if there are texts that stand for a missing value. */
    @Override
    public Shape.Struct describe(InputRange file) throws IOException {
        Shape text = Shape.Scalar.of(Schema.Primitive.STRING).withForm("text");
        return Shape.Struct.ofArrays(
                Header.read(this, new RecordScanner(this, file), new FieldSplitter(this)).columns().stream()
                        .map(name -> Shape.Field.of(
                                name, notation.nullsOf(List.of(name)).isEmpty() ? text : new Shape.Maybe(text)))
                        .toList());
    }
}
