package dev.jangada.data;

import dev.jangada.api.ByteSink;
import dev.jangada.api.PrintableText;
import dev.jangada.api.Schema;
import dev.jangada.api.Type;
import dev.jangada.api.Utf8;
import dev.jangada.api.plan.Written;
import java.util.Optional;

/** Describes how the keys and the values of a data set are encoded. */
public record Schemas(Schema keys, Schema values) {
    /** Those of two types. */
    public static Schemas of(Type<?> keys, Type<?> values) {
        return new Schemas(Schema.of(keys), Schema.of(values));
    }

    /** Those of the pairs of a job. */
    public static Schemas of(Written pairs) {
        return of(pairs.keyType().orElseThrow(), pairs.valueType());
    }

    /** Whether each object is a file: its key a name, and its value the content. */
    public boolean areFiles() {
        return values.equals(Schema.BYTES);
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
