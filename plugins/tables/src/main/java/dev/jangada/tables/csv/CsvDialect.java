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
 * @param hasBackslashEscapes whether a backslash in a quoted field escapes a quote or a backslash
 * @param hasBase64 whether the user has declared that bytes are in Base64
 * @param columns the names of the columns of a file without a header; empty if the first record has them
 * @param nulls the texts that stand for a missing value
 * @param charset UTF-8, or an encoding with one byte for each character
 * @param maxRecordBytes the limit on the length of a record
 */
public record CsvDialect(
        char separator,
        boolean hasBackslashEscapes,
        boolean hasBase64,
        List<String> columns,
        List<String> nulls,
        Charset charset,
        int maxRecordBytes)
        implements FileFormat {

    public static final CsvDialect DEFAULT = new CsvDialect(',', false, false, List.of(), List.of(), UTF_8, 1 << 20);

    /** Rejects a separator that is not one byte, or that has another meaning. */
    public CsvDialect {
        if (separator >= 0x7f || "\"\r\n\0".indexOf(separator) >= 0) {
            throw new JobDefinitionException(PrintableText.quoted(String.valueOf(separator))
                    + " cannot separate CSV fields: use an ASCII character other than a quote or a line break");
        }
    }

    public CsvDialect withSeparator(char other) {
        return new CsvDialect(other, hasBackslashEscapes, hasBase64, columns, nulls, charset, maxRecordBytes);
    }

    public CsvDialect withBackslashEscapes() {
        return new CsvDialect(separator, true, hasBase64, columns, nulls, charset, maxRecordBytes);
    }

    public CsvDialect withBase64() {
        return new CsvDialect(separator, hasBackslashEscapes, true, columns, nulls, charset, maxRecordBytes);
    }

    public CsvDialect withColumns(List<String> names) {
        return new CsvDialect(separator, hasBackslashEscapes, hasBase64, names, nulls, charset, maxRecordBytes);
    }

    public CsvDialect withNulls(List<String> texts) {
        return new CsvDialect(separator, hasBackslashEscapes, hasBase64, columns, texts, charset, maxRecordBytes);
    }

    /** Returns this dialect with another encoding, whose first 128 characters must be those of ASCII. */
    public CsvDialect withCharset(Charset other) {
        boolean isSingleByte = other.canEncode() && other.newEncoder().maxBytesPerChar() == 1;
        if (!other.equals(UTF_8)
                && !(isSingleByte && Arrays.equals("\",\n".getBytes(other), "\",\n".getBytes(UTF_8)))) {
            throw new JobDefinitionException("CSV cannot be read in " + other + ": use UTF-8 or an encoding such as"
                    + " windows-1252, or convert the file with iconv. UTF-16 with a byte order mark needs no option");
        }
        return new CsvDialect(separator, hasBackslashEscapes, hasBase64, columns, nulls, other, maxRecordBytes);
    }

    public CsvDialect withMaxRecordBytes(int bytes) {
        return new CsvDialect(separator, hasBackslashEscapes, hasBase64, columns, nulls, charset, bytes);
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

    @Override
    public Shape.Struct describe(InputRange file) throws IOException {
        List<String> names = CsvRowReader.columnNames(this, new RecordScanner(this, file), new FieldSplitter(this));
        return Shape.Struct.ofArrays(names.stream()
                .map(name -> Shape.Field.of(name, Shape.Scalar.of(Schema.Primitive.STRING)))
                .toList());
    }
}
