package dev.jangada.data;

import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.internal.SchemaCodec;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.util.Optional;

/** Describes how the keys and the values of a data set are encoded. */
public record Schemas(SchemaCodec keys, SchemaCodec values) {
    /** Those of two types. */
    public static Schemas of(Type<?> keys, Type<?> values) {
        return new Schemas(SchemaCodec.of(keys), SchemaCodec.of(values));
    }

    /** Those of the pairs of a job. */
    public static Schemas of(ElementTypes pairs) {
        return of(pairs.keyType().orElseThrow(), pairs.valueType());
    }

    /** Whether each object is a file: its key a name, and its value the content. */
    public boolean areFiles() {
        return values.equals(SchemaCodec.BYTES);
    }

    /** The line of key, tab and value that shows an object; empty if it would be read as other lines or columns. */
    public Optional<Utf8> line(StoredObject object) {
        ByteSink line = new ByteSink(object.key().length() + 1 + object.value().length());
        boolean isKeyPlain = keys.render(object.key(), false, line);
        line.write((byte) '\t');
        return isKeyPlain && values.render(object.value(), true, line)
                ? Optional.of(Utf8.wrap(line.bytes(), 0, line.length()))
                : Optional.empty();
    }

    /** An encoded key as messages show it. */
    public String quoted(Utf8 key) {
        return PrintableText.quoted(keys.render(key).toString());
    }

    @Override
    public String toString() {
        return "keys of " + keys + " and values of " + values;
    }
}
