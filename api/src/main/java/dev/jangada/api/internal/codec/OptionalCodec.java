package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an Optional as a marker, followed by its value if present.
 *
 * @param element encodes the value
 */
public record OptionalCodec(FieldCodec element) implements FieldCodec {
    /** Marks a component that is null instead of an Optional. */
    private static final byte NULL = 2;

    @Override
    public String typeName() {
        return "Optional<" + element.typeName() + ">";
    }

    @Override
    public void encode(@Nullable Object value, ByteSink out) {
        Optional<?> optional = (Optional<?>) value;
        if (optional == null) {
            out.write(NULL);
        } else if (optional.isEmpty()) {
            out.write(ABSENT);
        } else {
            out.write(PRESENT);
            element.encode(optional.get(), out);
        }
    }

    @Override
    public int end(byte[] bytes, int at, int end) {
        if (at >= end) {
            return -1;
        }
        return bytes[at] != PRESENT ? at + 1 : element.end(bytes, at + 1, end);
    }

    @Override
    @SuppressWarnings({"NullAway", "NullOptional"}) // A component comes back as it was.
    public Object decode(FieldReader in) {
        byte marker = in.readMarker();
        return marker == PRESENT ? Optional.ofNullable(element.decode(in)) : marker == NULL ? null : Optional.empty();
    }

    @Override
    public int columns() {
        return element.columns();
    }

    /** Rejects a List inside the Optional, because an absent List and an empty List would look the same. */
    @Override
    public void nameColumns(String name, ColumnLayout names) {
        element.nameColumns(name, names);
        names.requireNoList();
    }

    @Override
    public void writeColumns(byte[] bytes, int from, int to, ColumnWriter out) {
        if (bytes[from] != PRESENT) {
            out.skip(columns());
            return;
        }
        int start = out.length();
        element.writeColumns(bytes, from + 1, to, out);
        out.requireText(start);
    }

    @Override
    public Object read(ColumnReader line) {
        return line.skipEmpty(columns()) ? Optional.empty() : Optional.of(element.read(line));
    }
}
