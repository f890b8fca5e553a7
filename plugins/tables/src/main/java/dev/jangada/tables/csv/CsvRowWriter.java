package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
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

    public CsvRowWriter(OutputStream part, Shape.Struct shape, char separator) {
        this.shape = shape;
        this.fields = new String[shape.fields().size()];
        this.out = CsvWriter.builder()
                .fieldSeparator(separator)
                .commentCharacter(separator == '#' ? '!' : '#')
                .lineDelimiter(LineDelimiter.LF)
                .quoteStrategy(new TextQuotes(shape))
                .build(part, UTF_8);
        if (fields.length > 0) {
            out.writeRecord(shape.fields().stream().map(Shape.Field::column).toList());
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
            try {
                fields[i] = value == null
                        ? null
                        : TextValues.format((Shape.Scalar) field.shape().content(), value);
            } catch (IllegalArgumentException e) {
                throw RowWriter.unwritable(field.column(), Objects.requireNonNull(value), e);
            }
        }
        out.writeRecord(fields);
    }

    @Override
    public void close() throws IOException {
        out.flush();
    }

    private record TextQuotes(Shape.Struct shape) implements QuoteStrategy {
        @Override
        public boolean quoteEmpty(int line, int field) {
            return true;
        }

        @Override
        public boolean quoteValue(int line, int field, String value) {
            if (line == 1 && value.chars().anyMatch(c -> CsvSniffer.SEPARATORS.indexOf(c) >= 0)) {
                return true; // A reader would take it for the separator.
            }
            Shape.Scalar type = (Shape.Scalar) shape.fields().get(field).shape().content();
            return (type.kind() == Primitive.STRING || type.kind() == Primitive.TEXT)
                    && !type.equals(UNQUOTED)
                    && DetectedValues.mayHaveOtherType(value);
        }
    }
}
