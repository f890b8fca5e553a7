package dev.jangada.tables.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.Times;
import dev.jangada.tables.model.ValueOrder;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.parquet.column.ColumnWriter;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.DateType;
import org.apache.parquet.format.DecimalType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.IntType;
import org.apache.parquet.format.JsonType;
import org.apache.parquet.format.ListType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.MapType;
import org.apache.parquet.format.MicroSeconds;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.StringType;
import org.apache.parquet.format.TimeType;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.TimestampType;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Type.Repetition;
import org.apache.parquet.schema.Types;

/**
 * Derives the Parquet schema of one field, and splits its values into the entries of its columns. Lists have the standard
 * three levels. A UUID is a string, because Spark cannot read the type UUID. Immutable.
 */
final class ColumnShredder {

    private static final int INT_DIGITS = 9;
    private static final int LONG_DIGITS = 18;
    private static final Shape.Scalar INT = Shape.Scalar.of(Primitive.INT);
    private static final Shape.Scalar LONG = Shape.Scalar.of(Primitive.LONG);
    private static final Shape.Scalar BYTES = Shape.Scalar.of(Primitive.BYTES);

    private final String name;
    private final Shape shape;
    private final Shape content;

    /** The repetition level of the further entries of a list or a map. */
    private final int repetition;

    private final List<ColumnShredder> children = new ArrayList<>();
    private final int firstColumn;
    private final int endColumn;

    /** Creates a shredder for a field whose parent has a repetition level, and whose columns start at an index. */
    ColumnShredder(String name, Shape shape, int parentRepetition, int firstColumn) {
        this.name = name;
        this.shape = shape;
        this.content = shape.content();
        this.repetition = parentRepetition + (content instanceof Shape.Struct ? 0 : 1);
        this.firstColumn = firstColumn;
        List<Shape.Field> fields = List.of();
        if (content instanceof Shape.Struct struct) {
            fields = struct.fields();
        } else if (content instanceof Shape.ListOf list) {
            fields = List.of(Shape.Field.of("element", list.element()));
        } else if (content instanceof Shape.MapOf map) {
            fields = List.of(Shape.Field.of("key", map.key()), Shape.Field.of("value", map.value()));
        }
        int next = firstColumn;
        for (Shape.Field field : fields) {
            children.add(new ColumnShredder(field.column(), field.shape(), repetition, next));
            next = children.get(children.size() - 1).endColumn;
        }
        this.endColumn = fields.isEmpty() ? firstColumn + 1 : next;
    }

    /** Appends this field's elements of the stored schema, and returns the same schema for the library. */
    Type schema(List<SchemaElement> elements) {
        Repetition presence = shape.isOptional() ? Repetition.OPTIONAL : Repetition.REQUIRED;
        SchemaElement element =
                new SchemaElement(name).setRepetition_type(FieldRepetitionType.valueOf(presence.name()));
        elements.add(element);
        if (content instanceof Shape.Scalar scalar) {
            PrimitiveType type = annotate(element, scalar, presence).named(name);
            element.setType(storedType(type));
            return type;
        } else if (content instanceof Shape.Struct) {
            element.setNum_children(children.size());
            return new GroupType(presence, name, childSchemas(elements));
        }
        boolean isList = content instanceof Shape.ListOf;
        String entry = isList ? "list" : "key_value";
        element.setNum_children(1)
                .setConverted_type(isList ? ConvertedType.LIST : ConvertedType.MAP)
                .setLogicalType(isList ? LogicalType.LIST(new ListType()) : LogicalType.MAP(new MapType()));
        elements.add(new SchemaElement(entry)
                .setRepetition_type(FieldRepetitionType.REPEATED)
                .setNum_children(children.size()));
        return new GroupType(presence, name, new GroupType(Repetition.REPEATED, entry, childSchemas(elements)));
    }

    private List<Type> childSchemas(List<SchemaElement> elements) {
        List<Type> types = new ArrayList<>();
        children.forEach(child -> types.add(child.schema(elements)));
        return types;
    }

    static org.apache.parquet.format.Type storedType(PrimitiveType type) {
        PrimitiveTypeName name = type.getPrimitiveTypeName();
        return org.apache.parquet.format.Type.valueOf(name == PrimitiveTypeName.BINARY ? "BYTE_ARRAY" : name.name());
    }

    /** Sets the logical type of an element, and returns its physical type. */
    private static Types.PrimitiveBuilder<PrimitiveType> annotate(
            SchemaElement element, Shape.Scalar scalar, Repetition presence) {
        if (StoredForms.annotate(element, scalar)) {
            String stored = element.getType().name().replaceFirst("^BYTE_ARRAY", "BINARY");
            Types.PrimitiveBuilder<PrimitiveType> type =
                    Types.primitive(PrimitiveTypeName.valueOf(stored), presence).length(element.getType_length());
            return scalar.form().startsWith("uint") // The statistics of such a column have another order.
                    ? type.as(LogicalTypeAnnotation.intType(
                            element.getLogicalType().getINTEGER().getBitWidth(), false))
                    : type;
        }
        TimeUnit micros = TimeUnit.MICROS(new MicroSeconds());
        switch (scalar.kind()) {
            case STRING, TEXT, UUID ->
                element.setConverted_type(ConvertedType.UTF8).setLogicalType(LogicalType.STRING(new StringType()));
            case JSON -> element.setConverted_type(ConvertedType.JSON).setLogicalType(LogicalType.JSON(new JsonType()));
            case SHORT ->
                element.setConverted_type(ConvertedType.INT_16)
                        .setLogicalType(LogicalType.INTEGER(new IntType((byte) 16, true)));
            case BYTE ->
                element.setConverted_type(ConvertedType.INT_8)
                        .setLogicalType(LogicalType.INTEGER(new IntType((byte) 8, true)));
            case DATE -> element.setConverted_type(ConvertedType.DATE).setLogicalType(LogicalType.DATE(new DateType()));
            case TIME -> element.setLogicalType(LogicalType.TIME(new TimeType(false, micros)));
            case DATE_TIME -> element.setLogicalType(LogicalType.TIMESTAMP(new TimestampType(false, micros)));
            case INSTANT ->
                element.setConverted_type(ConvertedType.TIMESTAMP_MICROS)
                        .setLogicalType(LogicalType.TIMESTAMP(new TimestampType(true, micros)));
            case DECIMAL ->
                element.setConverted_type(ConvertedType.DECIMAL)
                        .setPrecision(scalar.precision())
                        .setScale(scalar.scale())
                        .setLogicalType(LogicalType.DECIMAL(new DecimalType(scalar.scale(), scalar.precision())));
            default -> {}
        }
        PrimitiveTypeName physical = physicalType(scalar);
        Types.PrimitiveBuilder<PrimitiveType> type = Types.primitive(physical, presence);
        if (physical == PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY) {
            element.setType_length(decimalBytes(scalar));
            // The annotation makes the library compare the bytes as signed numbers for the statistics.
            type.length(element.getType_length())
                    .as(LogicalTypeAnnotation.decimalType(scalar.scale(), scalar.precision()));
        }
        return type;
    }

    private static PrimitiveTypeName physicalType(Shape.Scalar scalar) {
        return switch (scalar.kind()) {
            case STRING, TEXT, UUID, JSON, BYTES -> PrimitiveTypeName.BINARY;
            case INT, SHORT, BYTE, DATE -> PrimitiveTypeName.INT32;
            case LONG, TIME, DATE_TIME, INSTANT -> PrimitiveTypeName.INT64;
            case DOUBLE, EXACT_SUM -> PrimitiveTypeName.DOUBLE;
            case FLOAT -> PrimitiveTypeName.FLOAT;
            case BOOLEAN -> PrimitiveTypeName.BOOLEAN;
            case DECIMAL ->
                scalar.precision() <= INT_DIGITS
                        ? PrimitiveTypeName.INT32
                        : scalar.precision() <= LONG_DIGITS
                                ? PrimitiveTypeName.INT64
                                : PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY;
        };
    }

    /** Returns the bytes that the digits and a sign need. Each digit takes log2(10) bits, a little less than 3.322. */
    private static int decimalBytes(Shape.Scalar scalar) {
        return (scalar.precision() * 3322 / 1000 + 2 + Byte.SIZE - 1) / Byte.SIZE;
    }

    /** Writes a value. The levels are those of the value's position in its parent. */
    void write(Object stored, int repeatedAt, int parentDefinition, ColumnWriter[] columns) throws FormatException {
        Object value = RowWriter.present(shape, stored);
        int definition = parentDefinition + (shape.isOptional() && value != null ? 1 : 0);
        if (value == null) {
            writeNulls(repeatedAt, definition, columns);
        } else if (content instanceof Shape.Scalar scalar) {
            try {
                Object physical = scalar.form().isEmpty() ? null : StoredForms.physical(scalar, value);
                Shape.Scalar kind = physical == null
                        ? scalar
                        : physical instanceof Integer ? INT : physical instanceof Long ? LONG : BYTES;
                writeScalar(kind, physical == null ? value : physical, repeatedAt, definition, columns[firstColumn]);
            } catch (IllegalArgumentException e) {
                throw RowWriter.unwritable(name, value, e);
            }
        } else if (content instanceof Shape.Struct struct) {
            for (int i = 0; i < children.size(); i++) {
                children.get(i).write(struct.get(value, i), repeatedAt, definition, columns);
            }
        } else {
            List<?> entries =
                    content instanceof Shape.MapOf map ? ValueOrder.sortedEntries(value, map) : (List<?>) value;
            int level = repeatedAt;
            for (Object entry : entries) {
                if (content instanceof Shape.MapOf) {
                    children.get(0).write(((Map.Entry<?, ?>) entry).getKey(), level, definition + 1, columns);
                    children.get(1).write(((Map.Entry<?, ?>) entry).getValue(), level, definition + 1, columns);
                } else {
                    children.get(0).write(entry, level, definition + 1, columns);
                }
                level = repetition;
            }
            if (entries.isEmpty()) {
                writeNulls(repeatedAt, definition, columns);
            }
        }
    }

    private void writeNulls(int repeatedAt, int definition, ColumnWriter[] columns) {
        for (int i = firstColumn; i < endColumn; i++) {
            columns[i].writeNull(repeatedAt, definition);
        }
    }

    private static void writeScalar(
            Shape.Scalar scalar, Object value, int repeatedAt, int definition, ColumnWriter out) {
        switch (scalar.kind()) {
            case STRING, TEXT, UUID, JSON ->
                out.write(
                        Binary.fromConstantByteArray(
                                TextValues.format(scalar, value).getBytes(UTF_8)),
                        repeatedAt,
                        definition);
            case BYTES -> out.write(Binary.fromConstantByteArray(((byte[]) value).clone()), repeatedAt, definition);
            case INT, SHORT, BYTE -> out.write(((Number) value).intValue(), repeatedAt, definition);
            case DATE -> out.write(Times.days((LocalDate) value), repeatedAt, definition);
            case LONG -> out.write((long) value, repeatedAt, definition);
            case TIME, DATE_TIME, INSTANT -> out.write(Times.count(value, Times.MICROS), repeatedAt, definition);
            case DOUBLE -> out.write((double) value, repeatedAt, definition);
            case EXACT_SUM -> out.write(((ExactSum) value).value(), repeatedAt, definition);
            case FLOAT -> out.write((float) value, repeatedAt, definition);
            case BOOLEAN -> out.write((boolean) value, repeatedAt, definition);
            case DECIMAL -> {
                BigInteger digits =
                        Conversions.toDeclaredScale((BigDecimal) value, scalar).unscaledValue();
                if (scalar.precision() <= INT_DIGITS) {
                    out.write(digits.intValue(), repeatedAt, definition);
                } else if (scalar.precision() <= LONG_DIGITS) {
                    out.write(digits.longValue(), repeatedAt, definition);
                } else {
                    out.write(
                            Binary.fromConstantByteArray(signExtended(digits, decimalBytes(scalar))),
                            repeatedAt,
                            definition);
                }
            }
        }
    }

    private static byte[] signExtended(BigInteger number, int length) {
        byte[] minimal = number.toByteArray();
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) (number.signum() < 0 ? -1 : 0));
        System.arraycopy(minimal, 0, bytes, length - minimal.length, minimal.length);
        return bytes;
    }
}
