package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.Schema;
import dev.jangada.formats.TextEncoding;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The options of a CSV file.
 *
 * @param separator the ASCII character between fields
 * @param quoting what quotes mean
 * @param layout which lines are rows
 * @param notation how values are written
 * @param charset UTF-8, or another encoding in which the syntax is ASCII
 * @param maxRecordBytes the limit on the length of a record
 * @param spelling writes the options in messages
 */
public record CsvDialect(
        char separator,
        Quoting quoting,
        Layout layout,
        Notation notation,
        Charset charset,
        int maxRecordBytes,
        OptionSpelling spelling)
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
            new Layout(0, '\0', List.of(), Repeats.FAIL, Set.of()),
            Notation.DEFAULT,
            UTF_8,
            1 << 20,
            OptionSpelling.Default.INSTANCE);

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

    /** The properties of a layout that either apply or not. A user sets some, and {@link CsvSniffer} finds others. */
    public enum Trait {
        /** A row may lack its last fields, or have further empty ones. */
        RAGGED,
        /** Lines may end with separators that start no column. */
        TRAILING_SEPARATORS,
        /** The spaces around a field are no part of it. */
        PADDED,
        /** The header lacks the name of the first column. */
        ROW_NAMES,
        /** The header starts with the mark of a comment, which is no part of the first name. */
        HEADER_IN_COMMENT,
        /** A line of dashes follows the header. */
        RULE,
        /** A row of units follows the header. */
        UNITS,
        /** A program wrote the file, so each line is a row, and each name is exact. */
        VERBATIM,
        /** Nobody has said that quotes have a meaning, and many files like this one have none. */
        ASSUMED_QUOTES,
        /** The names do not fit the columns, so a row that repeats them is the header of a concatenated file. */
        NAMES_ARE_NO_ROW,
        KEEPS_EMPTY_ROWS,
        SKIPS_TOTALS,
        KEEPS_TOTALS,
        /** A last row is compared with the sums of the others even if it has no label. */
        SEEKS_TOTALS,
        /** The skipped lines are a guess. */
        TITLES,
        /** The header is a guess, because all rows are text. */
        TEXT_HEADER,
        /** It is a guess that the first row is no header. */
        NO_HEADER,
        /** The separator was chosen because the file does not have it. */
        ONE_COLUMN
    }

    /**
     * Which lines of a file are rows.
     *
     * @param skippedLines the number of lines before the header
     * @param comment the character that starts a comment line, or 0
     * @param columns the names of the columns of a file without a header; empty if the first record has them
     * @param repeats what happens to a row that repeats the header
     */
    public record Layout(int skippedLines, char comment, List<String> columns, Repeats repeats, Set<Trait> traits) {
        public boolean isRagged() {
            return traits.contains(Trait.RAGGED);
        }
    }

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

    public boolean has(Trait trait) {
        return layout.traits().contains(trait);
    }

    /** Returns whether a row of empty fields is a row of missing values. */
    boolean keepsEmptyRows() {
        return has(Trait.VERBATIM) || has(Trait.KEEPS_EMPTY_ROWS);
    }

    boolean skipsRepeats() {
        return layout.repeats() == Repeats.SKIP || (layout.repeats() == Repeats.FAIL && has(Trait.NAMES_ARE_NO_ROW));
    }

    /** Returns whether a row with a number of fields fits, if it has no value beyond the last column. */
    boolean allowsWidth(int fields, int columns) {
        return fields == columns || has(Trait.RAGGED) || (fields > columns && has(Trait.TRAILING_SEPARATORS));
    }

    boolean allowsBackslashes() {
        return charset.equals(UTF_8) || hasAsciiSyntax(charset, separator, Quoting.BACKSLASH);
    }

    boolean hasBackslashEscapes() {
        return quoting == Quoting.BACKSLASH;
    }

    public CsvDialect withSeparator(char other) {
        return new CsvDialect(other, quoting, layout, notation, charset, maxRecordBytes, spelling);
    }

    public CsvDialect with(Quoting other) {
        return new CsvDialect(separator, other, layout, notation, charset, maxRecordBytes, spelling);
    }

    public CsvDialect with(OptionSpelling other) {
        return new CsvDialect(separator, quoting, layout, notation, charset, maxRecordBytes, other);
    }

    public CsvDialect with(Notation other) {
        return new CsvDialect(separator, quoting, layout, other, charset, maxRecordBytes, spelling);
    }

    private CsvDialect with(Layout other) {
        return new CsvDialect(separator, quoting, other, notation, charset, maxRecordBytes, spelling);
    }

    public CsvDialect with(Repeats other) {
        return with(new Layout(layout.skippedLines(), layout.comment(), columns(), other, layout.traits()));
    }

    public CsvDialect withColumns(List<String> names) {
        return with(new Layout(
                layout.skippedLines(), layout.comment(), List.copyOf(names), layout.repeats(), layout.traits()));
    }

    public CsvDialect withSkippedLines(int lines) {
        return with(new Layout(lines, layout.comment(), columns(), layout.repeats(), layout.traits()));
    }

    public CsvDialect withComments(char start) {
        return with(new Layout(layout.skippedLines(), start, columns(), layout.repeats(), layout.traits()));
    }

    public CsvDialect withRaggedRows() {
        return with(Trait.RAGGED, true);
    }

    /** Returns this dialect with or without a trait. */
    public CsvDialect with(Trait trait, boolean applies) {
        if (has(trait) == applies) {
            return this;
        }
        Set<Trait> traits = EnumSet.of(trait);
        traits.addAll(layout.traits());
        traits.removeIf(each -> each == trait && !applies);
        return with(new Layout(
                layout.skippedLines(),
                layout.comment(),
                columns(),
                layout.repeats(),
                Collections.unmodifiableSet(traits)));
    }

    public CsvDialect withNulls(List<String> texts) {
        return with(notation.withNulls(texts));
    }

    public CsvDialect withCharset(Charset other) {
        return new CsvDialect(separator, quoting, layout, notation, other, maxRecordBytes, spelling);
    }

    public CsvDialect withMaxRecordBytes(int bytes) {
        return new CsvDialect(separator, quoting, layout, notation, charset, bytes, spelling);
    }

    @Override
    public String id() {
        return "csv";
    }

    @Override
    public boolean canSplit(InputRange file) throws IOException {
        return TextEncoding.isPlainText(file);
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
