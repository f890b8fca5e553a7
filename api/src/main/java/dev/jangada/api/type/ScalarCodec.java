package dev.jangada.api.type;

import dev.jangada.api.internal.codec.ColumnLayout;
import dev.jangada.api.internal.codec.ColumnParser;
import dev.jangada.api.internal.codec.ColumnReader;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.DirectField;
import dev.jangada.api.internal.codec.EscapedBytes;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.Optional;

/**
 * Encodes a record component with a {@link ScalarType}. This is a record because the JIT compiler treats the fields of
 * records as constants; see {@code RecordAccess}.
 *
 * @param typeName the declared type of the component
 * @param type the type of the values
 * @param decoder the type's decoder, which is stateless and shared by all threads
 * @param isEscaped whether the value has a variable length and is followed by other data, so that it needs a terminator
 */
record ScalarCodec(String typeName, ScalarType<Object> type, Type.Decoder<Object> decoder, boolean isEscaped)
        implements FieldCodec, ColumnParser {

    /** Creates a codec. The caller must use it only with values of the given type. */
    @SuppressWarnings("unchecked")
    static ScalarCodec of(String typeName, ScalarType<?> type, boolean isLast) {
        ScalarType<Object> erased = (ScalarType<Object>) type;
        return new ScalarCodec(
                typeName, erased, erased.decoder(), !isLast && type.length() == ScalarType.VARIABLE_LENGTH);
    }

    @Override
    public void encode(Object value, ByteSink out) {
        int start = out.length();
        type.encode(value, out);
        if (isEscaped) {
            EscapedBytes.escape(out, start);
        }
    }

    @Override
    public int end(byte[] bytes, int at, int end) {
        if (isEscaped) {
            return EscapedBytes.end(bytes, at, end);
        }
        return type.length() == ScalarType.VARIABLE_LENGTH ? end : at + type.length();
    }

    @Override
    public Object decode(FieldReader in) {
        byte[] bytes = in.bytes();
        int next = end(bytes, in.position(), in.end());
        int from = in.advanceTo(next);
        if (!isEscaped) {
            return decode(bytes, from, next);
        } else if (EscapedBytes.hasNoEscapes(bytes, from, next)) {
            return decode(bytes, from, next - EscapedBytes.END_BYTES);
        }
        byte[] unescaped = EscapedBytes.unescape(bytes, from, next);
        return decode(unescaped, 0, unescaped.length);
    }

    private Object decode(byte[] bytes, int from, int to) {
        Object value = decoder.decode(bytes, from, to - from);
        return value instanceof Utf8 view ? view.copy() : value;
    }

    @Override
    public Optional<DirectField> direct() {
        Object own = type;
        if (own == Type.STRING) {
            return Optional.of(isEscaped ? DirectField.STRING : DirectField.LAST_STRING);
        } else if (own == Type.DOUBLE || own == Type.DOUBLE.asKey()) {
            return Optional.of(own == Type.DOUBLE ? DirectField.DOUBLE : DirectField.DOUBLE_KEY);
        } else if (own == Schema.Primitive.INT.type()) {
            return Optional.of(DirectField.INT);
        }
        return own == Type.LONG ? Optional.of(DirectField.LONG) : Optional.empty();
    }

    @Override
    public int columns() {
        return 1;
    }

    @Override
    public void nameColumns(String name, ColumnLayout names) {
        names.add(name);
    }

    @Override
    public void writeColumns(byte[] bytes, int from, int to, ColumnWriter out) {
        if (isEscaped && !EscapedBytes.hasNoEscapes(bytes, from, to)) {
            byte[] unescaped = EscapedBytes.unescape(bytes, from, to);
            type.render(unescaped, 0, unescaped.length, out.next());
        } else {
            type.render(bytes, from, to - from - (isEscaped ? EscapedBytes.END_BYTES : 0), out.next());
        }
    }

    @Override
    public Object parse(Utf8 column) {
        return type.parse(column);
    }

    @Override
    public Object read(ColumnReader line) {
        Utf8 column = line.next();
        try {
            return type.parse(column);
        } catch (IllegalArgumentException e) {
            throw line.invalidColumn(column, e);
        }
    }
}
