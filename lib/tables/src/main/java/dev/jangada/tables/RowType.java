package dev.jangada.tables;

import static dev.jangada.tables.model.ShapeCodec.readCount;
import static dev.jangada.tables.model.ShapeCodec.writeCount;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.internal.codec.HashedBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.DynamicType;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.ShapeCodec;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Encodes a {@link Row} as its {@linkplain RowColumns columns}, followed by its values. The encoding loses nothing, and
 * depends only on the row.
 */
enum RowType implements DynamicType<Row> {
    ROW;

    private static final int MAX_CACHED_COLUMNS = 256;

    @Override
    public Type<Row> asKey() {
        throw new JobDefinitionException("a Row cannot be a key, because its columns have no fixed order or types: use"
                + " one of its values, as in row -> row.getString(\"id\"), or a record of several values");
    }

    @Override
    public void encode(Row row, ByteSink out) {
        writeCount(row.columns.encoded.length, out);
        out.write(row.columns.encoded, 0, row.columns.encoded.length);
        ByteSink scratch = new ByteSink(64);
        for (int i = 0; i < row.values.length; i++) {
            write(row.columns.field(i).shape(), row.values[i], scratch, out);
        }
    }

    @SuppressWarnings("unchecked") // A value has the class of its kind.
    private static void write(Shape shape, Object stored, ByteSink scratch, ByteSink out) {
        Object value = RowWriter.present(shape, stored);
        if (shape.isOptional()) {
            out.write((byte) (value == null ? 0 : 1));
        }
        if (value instanceof Double || value instanceof Float) {
            out.writeLong(Double.doubleToLongBits(((Number) value).doubleValue()));
        } else if (value instanceof List<?> elements) {
            writeCount(elements.size(), out);
            elements.forEach(each -> write(((Shape.ListOf) shape.content()).element(), each, scratch, out));
        } else if (value instanceof Map<?, ?> entries) {
            writeCount(entries.size(), out);
            entries.forEach((key, each) -> {
                write(((Shape.MapOf) shape.content()).key(), key, scratch, out);
                write(((Shape.MapOf) shape.content()).value(), each, scratch, out);
            });
        } else if (value instanceof Object[] values) {
            // An object of JSON has a further place for unknown members, which is empty in a row.
            List<Shape.Field> fields = ((Shape.Struct) shape.content()).fields();
            for (int i = 0; i < fields.size(); i++) {
                write(fields.get(i).shape(), values[i], scratch, out);
            }
        } else if (value != null) {
            scratch.clear();
            ((Type<Object>) ((Shape.Scalar) shape.content()).kind().type()).encode(value, scratch);
            writeCount(scratch.length(), out);
            out.write(scratch.bytes(), 0, scratch.length());
        }
    }

    @Override
    public Decoder<Row> decoder() {
        Map<HashedBytes, RowColumns> known = new HashMap<>();
        return (bytes, offset, length) -> {
            ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
            int size = readCount(in);
            RowColumns columns = known.get(new HashedBytes(Utf8.wrap(bytes, in.position(), size)));
            if (columns == null) {
                if (known.size() == MAX_CACHED_COLUMNS) {
                    known.clear();
                }
                columns = new RowColumns(Arrays.copyOfRange(bytes, in.position(), in.position() + size), Map.of());
                known.put(new HashedBytes(Utf8.wrap(columns.encoded)), columns);
            }
            return new Row(columns, (Object[]) read(columns.shape, in.position(in.position() + size)));
        };
    }

    private static Object read(Shape shape, ByteBuffer in) {
        if (shape.isOptional()) {
            return in.get() == 0 ? Optional.empty() : Optional.of(read(shape.content(), in));
        } else if (shape instanceof Shape.Struct struct) {
            Object[] values = new Object[struct.fields().size()];
            Arrays.setAll(values, i -> read(struct.fields().get(i).shape(), in));
            return values;
        } else if (shape instanceof Shape.ListOf list) {
            List<Object> elements = new ArrayList<>();
            for (int left = readCount(in); left > 0; left--) {
                elements.add(read(list.element(), in));
            }
            return elements;
        } else if (shape instanceof Shape.MapOf map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            for (int left = readCount(in); left > 0; left--) {
                entries.put(read(map.key(), in), read(map.value(), in));
            }
            return entries;
        }
        Primitive kind = ((Shape.Scalar) shape).kind();
        if (kind == Primitive.DOUBLE || kind == Primitive.FLOAT) {
            return kind == Primitive.DOUBLE ? (Object) in.getDouble() : (Object) (float) in.getDouble();
        }
        int size = readCount(in);
        in.position(in.position() + size);
        return kind.type().decoder().decode(in.array(), in.arrayOffset() + in.position() - size, size);
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeUtf8(decoder().decode(bytes, offset, length).toString());
    }

    /** Compares rows as the JSON objects that they are written as, without their missing values. */
    @Override
    public byte[] identity(Row row) {
        ByteSink out = new ByteSink(256);
        for (String name : row.columns().stream().sorted().toList()) {
            int index = row.columns.indexOf(name);
            if (row.present(index) != null) {
                ShapeCodec.writeText(name, out);
                ShapeCodec.writeText(text(row.json(index)), out);
            }
        }
        return Arrays.copyOf(out.bytes(), out.length());
    }

    private static String text(JsonValue value) {
        return value.kind() == JsonValue.Kind.NUMBER
                ? new BigDecimal(value.text()).stripTrailingZeros().toString()
                : value.toString();
    }

    @Override
    public Optional<ReadFormat<Row>> headers(ReadFormat<Row> source) {
        return source instanceof TableFormat<Row, ?> table ? Optional.of(table.headers()) : Optional.empty();
    }

    @Override
    public Optional<Survey<Row>> survey(WriteFormat<Object> output) {
        return rowsOf(output).flatMap(TableOutput::survey);
    }

    @Override
    public Optional<UnaryOperator<Object>> from(Type<?> values, WriteFormat<Object> output) {
        return rowsOf(output).flatMap(table -> table.toRows(values));
    }

    @Override
    public WriteFormat<Object> into(WriteFormat<Object> output, ExternalRows table) {
        return rowsOf(output).orElseThrow().into(table);
    }

    @Override
    public WriteFormat<Object> uniform(WriteFormat<Object> output) {
        return ((TableOutput) output).uniform();
    }

    private static Optional<TableOutput> rowsOf(WriteFormat<Object> output) {
        return switch (output) {
            case TableOutput table -> Optional.of(table);
            case TargetOutput target -> Optional.of(target.rows());
            default -> Optional.empty();
        };
    }
}
