package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a header and then one line for each record. A missing value is an empty field, and an empty text is
 * {@code ""}. A text that looks like a number, a date or a truth value is quoted, so that it is read back as text.
 */
public final class CsvRowWriter implements RowWriter {

    /** The type of a column whose strings are numbers, dates or other values that were converted to text. */
    public static final Shape.Scalar UNQUOTED =
            Shape.Scalar.of(Primitive.STRING).withForm("unquoted");

    private final Shape.Struct shape;
    private final CsvWriter out;
    private final @Nullable String[] fields;

    /** A row of one missing value would be a blank line, which most readers skip. Only a text has no other form. */
    private final @Nullable String missing;

    private final boolean isForSpreadsheet;

    /**
     * How a file is written.
     *
     * @param isForSpreadsheet whether a person opens it; see {@link SpreadsheetText}
     */
    public record Style(char separator, boolean isForSpreadsheet) {}

    public CsvRowWriter(OutputStream part, Shape.Struct shape, Style style) throws IOException {
        this.shape = shape;
        this.fields = new String[shape.fields().size()];
        this.isForSpreadsheet = style.isForSpreadsheet();
        this.missing = fields.length == 1 && !scalar(shape, 0).isText() ? "" : null;
        this.out = CsvWriter.builder()
                .fieldSeparator(style.separator())
                .commentCharacter(style.separator() == '#' ? '!' : '#')
                .lineDelimiter(LineDelimiter.LF)
                .quoteStrategy(new TextQuotes(shape, isForSpreadsheet))
                .build(part, UTF_8);
        if (isForSpreadsheet) {
            part.write(SpreadsheetText.BYTE_ORDER_MARK.getBytes(UTF_8));
        }
        for (int i = 0; i < fields.length; i++) {
            String name = shape.fields().get(i).column();
            fields[i] = text(name, UNQUOTED, name);
        }
        out.writeRecord(fields);
    }

    private static Shape.Scalar scalar(Shape.Struct shape, int field) {
        return (Shape.Scalar) shape.fields().get(field).shape().content();
    }

    private String text(String column, Shape.Scalar type, Object value) throws FormatException {
        try {
            String text = TextValues.format(type, value);
            if (text.indexOf('\0') >= 0) { // Readers take such a file for a binary one.
                throw new IllegalArgumentException(
                        "has a NUL character, which CSV cannot hold (remove it, or write JSON or Parquet)");
            }
            return isForSpreadsheet ? SpreadsheetText.of(text) : text;
        } catch (IllegalArgumentException e) {
            throw RowWriter.unwritable(column, value, e);
        }
    }

    /** Rejects a record with components that are not single values. */
    public static void check(Shape.Struct shape) {
        for (Shape.Field field : shape.fields()) {
            if (!(field.shape().content() instanceof Shape.Scalar)) {
                throw new JobDefinitionException("CSV cannot hold the component " + field.component() + " of "
                        + shape.typeName() + ", which is a "
                        + field.shape().content().typeName()
                        + ": use a record of single values, or JSON lines, Parquet or Avro");
            }
        }
    }

    @Override
    public void write(Object record) throws IOException {
        for (int i = 0; i < fields.length; i++) {
            Shape.Field field = shape.fields().get(i);
            Object value = RowWriter.present(field.shape(), shape.get(record, i));
            fields[i] = value == null ? missing : text(field.column(), scalar(shape, i), value);
        }
        out.writeRecord(fields);
    }

    @Override
    public void close() throws IOException {
        out.flush();
    }

    private record TextQuotes(Shape.Struct shape, boolean isForSpreadsheet) implements QuoteStrategy {
        @Override
        public boolean quoteEmpty(int line, int field) {
            return true;
        }

        @Override
        public boolean quoteValue(int line, int field, String value) {
            if ((line == 1 || isForSpreadsheet) && value.chars().anyMatch(c -> CsvSniffer.SEPARATORS.indexOf(c) >= 0)) {
                return true; // A reader would take it for the separator.
            }
            Shape.Scalar type = scalar(shape, field);
            return (type.kind() == Primitive.STRING || type.kind() == Primitive.TEXT)
                    && !type.equals(UNQUOTED)
                    && DetectedValues.mayHaveOtherType(value);
        }
    }
}
