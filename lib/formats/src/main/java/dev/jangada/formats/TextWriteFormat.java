package dev.jangada.formats;

import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import java.io.OutputStream;
import java.util.Locale;

/**
 * The built-in output formats. Besides the usual {@link WriteFormat.Writer}, they offer a {@link RecordRenderer}, which
 * works on encoded bytes. A reduce task can therefore write its pairs without decoding them into objects.
 */
public enum TextWriteFormat implements WriteFormat<Object> {
    /** One line for each record, or a line of key, tab and value for each pair. */
    LINES,
    /** One line for the key of each pair. */
    KEYS,
    /** One line for the value of each pair. */
    VALUES,
    /** The bytes of each record or value, without separators or checks. */
    RAW;

    @Override
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String extension() {
        return "";
    }

    /** Returns the renderer for records of a type. */
    public RecordRenderer forRecords(Type<Object> type) {
        return this == RAW
                ? new RecordRenderer(null, TextColumn.raw(type), false)
                : new RecordRenderer(null, TextColumn.last(type), true);
    }

    /** Returns the renderer for pairs of two types. */
    public RecordRenderer forPairs(Type<Object> keyType, Type<Object> valueType) {
        return switch (this) {
            case LINES -> new RecordRenderer(TextColumn.first(keyType), TextColumn.last(valueType), true);
            case KEYS -> new RecordRenderer(TextColumn.last(keyType), null, true);
            case VALUES, RAW -> forRecords(valueType);
        };
    }

    @Override
    public Writer<Object> open(OutputStream part, Type<Object> type) {
        RecordRenderer renderer = forRecords(type);
        ByteSink encoded = new ByteSink(256);
        ByteSink rendered = new ByteSink(256);
        return record -> {
            encoded.clear();
            rendered.clear();
            type.encode(record, encoded);
            renderer.renderRecord(encoded.bytes(), 0, encoded.length(), rendered);
            part.write(rendered.bytes(), 0, rendered.length());
        };
    }
}
