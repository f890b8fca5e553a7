package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a reference as a marker, followed by its value unless it is null. The bytes are those of an Optional.
 *
 * @param element encodes the value
 * @param readsEmptyAsNull whether an empty column stands for null. It does not if it is a value, such as an empty text
 */
public record NullableCodec(FieldCodec element, boolean readsEmptyAsNull) implements FieldCodec {

    @Override
    public String typeName() {
        return element.typeName();
    }

    @Override
    public void encode(@Nullable Object value, ByteSink out) {
        if (value == null) {
            out.write(ABSENT);
        } else {
            out.write(PRESENT);
            element.encode(value, out);
        }
    }

    @Override
    public int end(byte[] bytes, int at, int end) {
        if (at >= end) {
            return -1;
        }
        return bytes[at] == ABSENT ? at + 1 : element.end(bytes, at + 1, end);
    }

    @Override
    @SuppressWarnings("NullAway") // Only a component or an element is null; see FieldCodec.
    public Object decode(FieldReader in) {
        return in.readMarker() == ABSENT ? null : element.decode(in);
    }

    @Override
    public Optional<DirectField> direct() {
        return element.direct().filter(kind -> kind.type() == String.class);
    }

    @Override
    public int columns() {
        return element.columns();
    }

    @Override
    public void nameColumns(String name, ColumnLayout names) {
        element.nameColumns(name, names);
    }

    @Override
    public void writeColumns(byte[] bytes, int from, int to, ColumnWriter out) {
        if (bytes[from] == ABSENT) {
            out.skip(columns());
        } else {
            element.writeColumns(bytes, from + 1, to, out);
        }
    }

    @Override
    @SuppressWarnings("NullAway") // Only a component or an element is null; see FieldCodec.
    public Object read(ColumnReader line) {
        return readsEmptyAsNull && line.skipEmpty(columns()) ? null : element.read(line);
    }
}
