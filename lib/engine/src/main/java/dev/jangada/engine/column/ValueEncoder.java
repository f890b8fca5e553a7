package dev.jangada.engine.column;

import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.internal.codec.VectorEncoder;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.Selection;
import dev.jangada.planner.column.ColumnPlan;
import dev.jangada.planner.column.ColumnValue;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.RowFunction;
import org.jspecify.annotations.Nullable;

/** Encodes a {@link ColumnValue}. Where it can, it creates neither a record nor a string. Owned by one thread. */
final class ValueEncoder {
    private enum Way {
        WHOLE_NUMBER,
        TEXT,
        COMPONENTS,
        OBJECT
    }

    private final Type<Object> type;
    private final Way way;
    private final int column;
    private final @Nullable VectorEncoder components;
    private final @Nullable RowFunction function;

    /** The columns whose values it needs, and those of which the spans are enough. */
    private final long objects;

    private final long texts;

    ValueEncoder(ColumnValue value, Type<Object> type, RowFunctions functions) {
        Object plain = NullableKeyType.plain(type);
        this.type = type;
        this.column = value instanceof ColumnValue.Column one ? one.index() : -1;
        Class<?> declared = value instanceof ColumnValue.Column one ? one.type() : Object.class;
        this.components = value instanceof ColumnValue.Fields fields ? encoder(fields, plain) : null;
        if (declared == long.class ? plain == Type.LONG : declared == int.class && plain == Type.of(Integer.class)) {
            this.way = Way.WHOLE_NUMBER;
        } else if (declared == String.class && plain == Type.STRING) {
            this.way = Way.TEXT;
        } else {
            this.way = components == null ? Way.OBJECT : Way.COMPONENTS;
        }
        this.function = way == Way.OBJECT ? functions.of(value) : null;
        long spans = way == Way.TEXT ? value.columns() : 0;
        long others = way == Way.TEXT || way == Way.COMPONENTS ? 0 : value.columns();
        if (components != null && value instanceof ColumnValue.Fields fields) {
            for (int i = 0; i < fields.components().size(); i++) {
                long bit = fields.components().get(i).columns();
                spans |= components.takesSpans(i) ? bit : 0;
                others |= components.takesSpans(i) ? 0 : bit;
            }
        }
        this.texts = spans;
        this.objects = others;
    }

    private static @Nullable VectorEncoder encoder(ColumnValue.Fields fields, Object type) {
        if (type instanceof RecordType<?> records
                && records.recordClass() == fields.record()
                && !EngineAccess.describe(records).contains(Description.Converted.class::isInstance)
                && EngineAccess.codecOf(records) instanceof RecordCodec codec) {
            return new VectorEncoder(
                    codec,
                    fields.components().stream()
                            .mapToInt(ColumnValue.Column::index)
                            .toArray());
        }
        return null;
    }

    /** Prepares the columns of the selected rows. The run may end earlier. */
    void require(Selection selection) {
        selection.require(objects);
        selection.requireText(texts);
    }

    /** Appends the value of a row. Returns false, and appends nothing, if it is null. */
    boolean encode(ColumnVectors vectors, int row, ByteSink out) throws Exception {
        if (way == Way.WHOLE_NUMBER) {
            OrderedNumbers.writeLong(vectors.words(column)[row], out);
        } else if (components != null) {
            components.encode(vectors, row, out);
        } else if (function == null) {
            return vectors.writeText(column, row, out);
        } else {
            Object value = function.at(vectors, row);
            if (value == null) {
                return false;
            }
            type.encode(value, out);
        }
        return true;
    }

    /**
     * Appends the value of a row as a key, and returns whether it is not null.
     *
     * @throws Exception also if it is null, and may not be
     */
    @SuppressWarnings("NullAway") // A type that accepts null encodes it.
    boolean encodeKey(ColumnPlan.Key key, ColumnVectors vectors, int row, ByteSink out) throws Exception {
        if (encode(vectors, row, out)) {
            return true;
        } else if (!key.acceptsNull().getAsBoolean()) {
            throw FunctionResults.nullKey();
        }
        type.encode(null, out);
        return false;
    }
}
