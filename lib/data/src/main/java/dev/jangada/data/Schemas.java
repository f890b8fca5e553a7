package dev.jangada.data;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.common.type.SchemaCodec;
import java.util.Optional;

/** The key schema and the value schema of a data set. */
public record Schemas(SchemaCodec keys, SchemaCodec values) {
    /** Returns the schemas of a key type and a value type. */
    public static Schemas of(Type<?> keys, Type<?> values) {
        return new Schemas(SchemaCodec.of(keys), SchemaCodec.of(values));
    }

    /** Returns the schemas of the key-value pairs that a job writes. */
    public static Schemas of(ElementTypes pairs) {
        return of(pairs.keyType().orElseThrow(), pairs.valueType());
    }

    /** Returns whether each object is a file, with the name as its key and the content as its value. */
    public boolean areFiles() {
        return values.equals(SchemaCodec.BYTES);
    }

    /**
     * Renders an object as a line: key, tab, value. Returns empty if a tab or line break in the data would make the
     * line ambiguous.
     */
    public Optional<Utf8> line(StoredObject object) {
        ByteSink line = new ByteSink(object.key().length() + 1 + object.value().length());
        boolean isKeyPlain = keys.render(object.key(), false, line);
        line.write((byte) '\t');
        return isKeyPlain && values.render(object.value(), true, line)
                ? Optional.of(Utf8.wrap(line.bytes(), 0, line.length()))
                : Optional.empty();
    }

    /** Formats an encoded key for a message. */
    public String quoted(Utf8 key) {
        return PrintableText.quoted(keys.render(key).toString());
    }

    @Override
    public String toString() {
        return "keys of " + keys + " and values of " + values;
    }
}
