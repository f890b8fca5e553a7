package dev.jangada.tables.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.Times;
import dev.jangada.tables.model.ValueOrder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.SchemaParseException;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;

/** Writes one Avro file. Its block marker is derived from the schema, so every attempt writes the same bytes. */
public final class AvroRowWriter implements RowWriter {

    private static final int BLOCK_BYTES = 256 << 10;

    private final Shape.Struct shape;
    private final BlockCodec codec;
    private final byte[] marker;
    private final BinaryEncoder file;
    private final ByteArrayOutputStream block = new ByteArrayOutputStream();
    private final BinaryEncoder out = EncoderFactory.get().binaryEncoder(block, null);
    private long records;

    public AvroRowWriter(OutputStream part, Shape.Struct shape, BlockCodec codec) throws IOException {
        this.shape = shape;
        this.codec = codec;
        this.file = EncoderFactory.get().directBinaryEncoder(part, null);
        byte[] schema = schema(shape).toString().getBytes(UTF_8);
        UUID hash = UUID.nameUUIDFromBytes(schema);
        this.marker = ByteBuffer.allocate(Container.MARKER_BYTES)
                .putLong(hash.getMostSignificantBits())
                .putLong(hash.getLeastSignificantBits())
                .array();
        file.writeFixed(AvroFormat.MAGIC.getBytes(ISO_8859_1));
        file.writeLong(2);
        file.writeString("avro.schema");
        file.writeBytes(schema);
        file.writeString("avro.codec");
        file.writeString(codec == BlockCodec.ZSTD ? "zstandard" : codec.name().toLowerCase(Locale.ROOT));
        file.writeLong(0);
        file.writeFixed(marker);
    }

    /**
     * Returns the Avro schema of a record.
     *
     * @throws JobDefinitionException if a column has a name that Avro does not allow
     */
    public static Schema schema(Shape.Struct shape) {
        try {
            return schema(shape, new HashSet<>());
        } catch (SchemaParseException e) {
            throw new JobDefinitionException(
                    "Avro cannot hold a " + shape.typeName() + " (" + e.getMessage()
                            + "): give its columns names of letters, digits and underscores",
                    e);
        }
    }

    private static Schema schema(Shape shape, Set<String> recordNames) {
        if (shape instanceof Shape.Scalar scalar) {
            List<String> form = List.of(scalar.form().split(" "));
            String name = "Type" + recordNames.size();
            if (form.get(0).equals("symbols") && recordNames.add(name)) {
                return Schema.createEnum(name, null, null, form.subList(1, form.size()));
            }
            return form.get(0).equals("fixed") && recordNames.add(name)
                    ? Schema.createFixed(name, null, null, Integer.parseInt(form.get(1)))
                    : scalarSchema(scalar);
        } else if (shape instanceof Shape.Maybe maybe) {
            return Schema.createUnion(Schema.create(Schema.Type.NULL), schema(maybe.content(), recordNames));
        } else if (shape instanceof Shape.ListOf list) {
            return Schema.createArray(schema(list.element(), recordNames));
        } else if (shape instanceof Shape.MapOf map) {
            return Schema.createMap(schema(map.value(), recordNames));
        }
        String name = shape.typeName();
        for (int number = 2; !recordNames.add(name); number++) {
            name = shape.typeName() + number;
        }
        List<Schema.Field> fields = new ArrayList<>();
        for (Shape.Field field : ((Shape.Struct) shape).fields()) {
            Object ifMissing = field.shape().isOptional() ? Schema.Field.NULL_DEFAULT_VALUE : null;
            fields.add(new Schema.Field(field.column(), schema(field.shape(), recordNames), null, ifMissing));
        }
        return Schema.createRecord(name, null, null, false, fields);
    }

    private static Schema scalarSchema(Shape.Scalar scalar) {
        return switch (scalar.kind()) {
            case STRING, TEXT, JSON -> Schema.create(Schema.Type.STRING);
            case BYTES -> Schema.create(Schema.Type.BYTES);
            case INT, SHORT, BYTE -> Schema.create(Schema.Type.INT);
            case LONG -> Schema.create(Schema.Type.LONG);
            case DOUBLE, EXACT_SUM -> Schema.create(Schema.Type.DOUBLE);
            case FLOAT -> Schema.create(Schema.Type.FLOAT);
            case BOOLEAN -> Schema.create(Schema.Type.BOOLEAN);
            case UUID -> LogicalTypes.uuid().addToSchema(Schema.create(Schema.Type.STRING));
            case DATE -> LogicalTypes.date().addToSchema(Schema.create(Schema.Type.INT));
            case TIME -> time("time", perSecond(scalar));
            case DATE_TIME -> time("local-timestamp", perSecond(scalar));
            case INSTANT -> time("timestamp", perSecond(scalar));
            case DECIMAL ->
                LogicalTypes.decimal(scalar.precision(), scalar.scale()).addToSchema(Schema.create(Schema.Type.BYTES));
        };
    }

    /** Avro has no time of day in nanoseconds. */
    private static long perSecond(Shape.Scalar time) {
        return Math.min(Times.perSecond(time), time.kind() == Primitive.TIME ? Times.MICROS : Times.NANOS);
    }

    private static Schema time(String kind, long perSecond) {
        String name = kind + (perSecond == Times.MILLIS ? "-millis" : perSecond == Times.MICROS ? "-micros" : "-nanos");
        Schema time = Schema.create(name.equals("time-millis") ? Schema.Type.INT : Schema.Type.LONG);
        time.addProp("logicalType", name);
        return time;
    }

    @Override
    public void write(Object record) throws IOException {
        write(shape, "", record);
        records++;
        if (block.size() >= BLOCK_BYTES) {
            endBlock();
        }
    }

    private void write(Shape of, String column, Object stored) throws IOException {
        Object value = RowWriter.present(of, stored);
        if (of.isOptional()) {
            out.writeIndex(value == null ? 0 : 1);
        }
        if (value == null) {
            return;
        }
        if (of.content() instanceof Shape.Scalar scalar) {
            try {
                writeScalar(scalar, value);
            } catch (IllegalArgumentException e) {
                throw RowWriter.unwritable(column, value, e);
            }
        } else if (of.content() instanceof Shape.Struct struct) {
            for (int i = 0; i < struct.fields().size(); i++) {
                write(struct.fields().get(i).shape(), struct.fields().get(i).column(), struct.get(value, i));
            }
        } else if (of.content() instanceof Shape.ListOf list) {
            out.setItemCount(((List<?>) value).size());
            for (Object element : (List<?>) value) {
                write(list.element(), column, element);
            }
            out.writeArrayEnd();
        } else {
            writeMap((Shape.MapOf) of.content(), column, value);
        }
    }

    /** Avro's keys are always strings, so other keys are written as their text. */
    private void writeMap(Shape.MapOf map, String column, Object value) throws IOException {
        out.setItemCount(((Map<?, ?>) value).size());
        for (Map.Entry<?, ?> entry : ValueOrder.sortedEntries(value, map)) {
            try {
                out.writeString(TextValues.format((Shape.Scalar) map.key(), entry.getKey()));
            } catch (IllegalArgumentException e) {
                throw RowWriter.unwritable(column, entry.getKey(), e);
            }
            write(map.value(), column, entry.getValue());
        }
        out.writeMapEnd();
    }

    private void writeScalar(Shape.Scalar scalar, Object value) throws IOException {
        if (scalar.form().startsWith("symbols")) {
            out.writeEnum(List.of(scalar.form().split(" ")).lastIndexOf(value) - 1);
            return;
        } else if (scalar.form().startsWith("fixed")) {
            out.writeFixed((byte[]) value);
            return;
        }
        switch (scalar.kind()) {
            case STRING, TEXT, UUID, JSON -> out.writeString(TextValues.format(scalar, value));
            case BYTES -> out.writeBytes((byte[]) value);
            case INT, SHORT, BYTE, LONG -> out.writeLong(((Number) value).longValue());
            case DOUBLE -> out.writeDouble((Double) value);
            case EXACT_SUM -> out.writeDouble(((ExactSum) value).value());
            case FLOAT -> out.writeFloat((Float) value);
            case BOOLEAN -> out.writeBoolean((Boolean) value);
            case DATE -> out.writeInt(Times.days((LocalDate) value));
            case TIME, DATE_TIME, INSTANT -> out.writeLong(Times.count(value, perSecond(scalar)));
            case DECIMAL ->
                out.writeBytes(Conversions.toDeclaredScale((BigDecimal) value, scalar)
                        .unscaledValue()
                        .toByteArray());
        }
    }

    private void endBlock() throws IOException {
        out.flush();
        if (block.size() > BlockCodec.MAX_BYTES) {
            throw new FormatException("cannot write the output: a record is too large for an Avro block of "
                    + (BlockCodec.MAX_BYTES >> 20) + " MiB");
        }
        byte[] content = block.toByteArray();
        byte[] compressed = codec.compress(content);
        byte[] checksum = codec == BlockCodec.SNAPPY
                ? ByteBuffer.allocate(Integer.BYTES)
                        .putInt(Container.checksum(content))
                        .array()
                : new byte[0];
        file.writeLong(records);
        file.writeLong((long) compressed.length + checksum.length);
        file.writeFixed(compressed);
        file.writeFixed(checksum);
        file.writeFixed(marker);
        block.reset();
        records = 0;
    }

    @Override
    public void close() throws IOException {
        if (records > 0) {
            endBlock();
        }
    }
}
