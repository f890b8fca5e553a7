package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import org.jspecify.annotations.Nullable;

/** Writes the encoding of a record whose components are in {@link ColumnVectors}, without the record. Thread-safe. */
public final class VectorEncoder {
    private final int[] columns;
    private final RecordField[] fields;
    private final @Nullable DirectField[] kinds;

    /** Creates an encoder, given the column of each component. The record's accessors must only return their fields. */
    public VectorEncoder(RecordCodec codec, int[] columns) {
        this.columns = columns.clone();
        this.fields = codec.fields().toArray(RecordField[]::new);
        this.kinds = new DirectField[fields.length];
        for (int i = 0; i < fields.length; i++) {
            kinds[i] = fields[i].direct().orElse(null);
        }
    }

    /** Returns whether a component may be held as spans. */
    public boolean takesSpans(int component) {
        return kinds[component] == DirectField.STRING || kinds[component] == DirectField.LAST_STRING;
    }

    /** Appends the record of a row. */
    public void encode(ColumnVectors vectors, int row, ByteSink out) {
        for (int i = 0; i < columns.length; i++) {
            DirectField kind = kinds[i];
            if (kind != null) {
                kind.write(vectors, columns[i], row, out);
            } else {
                fields[i].encode(vectors.get(columns[i], row), "a record", out);
            }
        }
    }
}
