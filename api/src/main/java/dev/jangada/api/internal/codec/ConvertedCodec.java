package dev.jangada.api.internal.codec;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.ByteSink;
import java.util.function.UnaryOperator;

/**
 * Encodes a value as its stored form, and gives it the text of its column form.
 *
 * @param stored the codec of the stored form
 * @param column the codec of the column form
 * @param isKey whether equal values get equal encodings
 */
public record ConvertedCodec(Description.Converted converted, FieldCodec stored, FieldCodec column, boolean isKey)
        implements FieldCodec {

    @Override
    public String typeName() {
        return converted.type().getSimpleName();
    }

    @Override
    public void encode(Object value, ByteSink out) {
        UnaryOperator<Object> canonical = isKey ? converted.canonical() : null;
        stored.encode(convert(converted.stored().to(), canonical == null ? value : canonical.apply(value)), out);
    }

    @Override
    public int end(byte[] bytes, int at, int end) {
        return stored.end(bytes, at, end);
    }

    @Override
    public Object decode(FieldReader in) {
        return convert(converted.stored().from(), stored.decode(in));
    }

    private Object convert(UnaryOperator<Object> conversion, Object value) {
        Object result = conversion.apply(value);
        if (result == null) {
            throw new JobDefinitionException("a conversion of " + typeName() + " returned null: return a value");
        }
        return result;
    }

    @Override
    public int columns() {
        return column.columns();
    }

    @Override
    public void nameColumns(String name, ColumnLayout names) {
        column.nameColumns(name, names);
    }

    @Override
    public void writeColumns(byte[] bytes, int from, int to, ColumnWriter out) {
        ByteSink shown = new ByteSink(32);
        column.encode(convert(converted.column().to(), decode(new FieldReader(bytes, from, to))), shown);
        column.writeColumns(shown.bytes(), 0, shown.length(), out);
    }

    @Override
    public Object read(ColumnReader line) {
        Object value = column.read(line);
        try {
            return convert(converted.column().from(), value);
        } catch (RuntimeException e) {
            throw new JobDefinitionException("a column is not a " + typeName() + ": " + e.getMessage(), e);
        }
    }
}
