package dev.jangada.iceberg.types;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.Shape;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/** Translates between the types of Iceberg and shapes. */
public final class IcebergTypes {
    private static final int MAX_DIGITS = 38;

    private IcebergTypes() {}

    /**
     * Returns the shape that holds the values of a type.
     *
     * @param column names the column in a refusal
     * @throws JobDefinitionException if there is none
     */
    public static Shape shape(Type type, boolean isOptional, String column) {
        Shape content = switch (type) {
            case Types.StructType struct ->
                Shape.Struct.ofArrays(struct.fields().stream()
                        .map(field -> Shape.Field.of(
                                field.name(),
                                shape(field.type(), field.isOptional(), ColumnNames.child(column, field.name()))))
                        .toList());
            case Types.ListType list -> new Shape.ListOf(shape(list.elementType(), list.isElementOptional(), column));
            case Types.MapType map ->
                new Shape.MapOf(
                        shape(map.keyType(), false, column),
                        shape(map.valueType(), map.isValueOptional(), column),
                        true);
            default ->
                scalar(type)
                        .orElseThrow(() -> new JobDefinitionException("column " + PrintableText.quoted(column)
                                + " of the Iceberg table has the type " + type + ", which is not supported"));
        };
        return isOptional ? new Shape.Maybe(content) : content;
    }

    /** Returns the shape of a type of single values, if it has one. */
    public static Optional<Shape.Scalar> scalar(Type type) {
        return Optional.ofNullable(
                switch (type) {
                    case Types.BooleanType _ -> Shape.Scalar.of(Primitive.BOOLEAN);
                    case Types.IntegerType _ -> Shape.Scalar.of(Primitive.INT);
                    case Types.LongType _ -> Shape.Scalar.of(Primitive.LONG);
                    case Types.FloatType _ -> Shape.Scalar.of(Primitive.FLOAT);
                    case Types.DoubleType _ -> Shape.Scalar.of(Primitive.DOUBLE);
                    case Types.DateType _ -> Shape.Scalar.of(Primitive.DATE);
                    case Types.TimeType _ -> Shape.Scalar.of(Primitive.TIME);
                    case Types.TimestampType time -> timestamp(time.shouldAdjustToUTC());
                    case Types.TimestampNanoType time ->
                        timestamp(time.shouldAdjustToUTC()).withForm("nanos");
                    case Types.StringType _ -> Shape.Scalar.of(Primitive.STRING);
                    case Types.UUIDType _ -> Shape.Scalar.of(Primitive.UUID).withForm("uuid");
                    case Types.FixedType fixed ->
                        Shape.Scalar.of(Primitive.BYTES).withForm("fixed " + fixed.length());
                    case Types.BinaryType _ -> Shape.Scalar.of(Primitive.BYTES);
                    case Types.DecimalType number ->
                        new Shape.Scalar(Primitive.DECIMAL, Map.of(), number.precision(), number.scale());
                    default -> null;
                });
    }

    private static Shape.Scalar timestamp(boolean isInstant) {
        return Shape.Scalar.of(isInstant ? Primitive.INSTANT : Primitive.DATE_TIME);
    }

    /**
     * Returns the schema of a new table, with the ids that a catalog assigns. Every column is optional, as in tables
     * that other engines create.
     *
     * @throws JobDefinitionException if Iceberg has no type for a column
     */
    public static Schema schema(Shape.Struct rows) {
        AtomicInteger ids = new AtomicInteger();
        return TypeUtil.assignIncreasingFreshIds(
                new Schema(type(rows, "", ids).asStructType().fields()));
    }

    private static Type type(Shape shape, String column, AtomicInteger ids) {
        return switch (shape) {
            case Shape.Maybe maybe -> type(maybe.content(), column, ids);
            case Shape.Struct struct ->
                Types.StructType.of(struct.fields().stream()
                        .map(field -> NestedField.optional(
                                ids.incrementAndGet(),
                                field.column(),
                                type(field.shape(), ColumnNames.child(column, field.column()), ids)))
                        .toList());
            case Shape.ListOf list ->
                Types.ListType.ofOptional(ids.incrementAndGet(), type(list.element(), column, ids));
            case Shape.MapOf map ->
                Types.MapType.ofOptional(
                        ids.incrementAndGet(),
                        ids.incrementAndGet(),
                        type(map.key(), column, ids),
                        type(map.value(), column, ids));
            case Shape.Scalar scalar -> type(scalar, column);
        };
    }

    private static Type type(Shape.Scalar scalar, String column) {
        String name = "column " + PrintableText.quoted(column);
        if (scalar.form().equals("null")) {
            throw new JobDefinitionException(name + " has no value that shows its type for the new table: declare it");
        } else if (scalar.kind() == Primitive.DECIMAL && (scalar.precision() == 0 || scalar.precision() > MAX_DIGITS)) {
            throw new JobDefinitionException(name + " needs a size of at most " + MAX_DIGITS + " digits in the new"
                    + " table: add @Decimal(precision = 18, scale = 2) to the component, or cast the column");
        }
        return switch (scalar.kind()) {
            case BOOLEAN -> Types.BooleanType.get();
            case BYTE, SHORT, INT -> Types.IntegerType.get();
            case LONG -> Types.LongType.get();
            case FLOAT -> Types.FloatType.get();
            case DOUBLE, EXACT_SUM -> Types.DoubleType.get();
            case DECIMAL -> Types.DecimalType.of(scalar.precision(), scalar.scale());
            case DATE -> Types.DateType.get();
            case TIME -> Types.TimeType.get();
            case DATE_TIME -> Types.TimestampType.withoutZone();
            case INSTANT -> Types.TimestampType.withZone();
            case STRING, TEXT, JSON -> Types.StringType.get();
            case UUID -> Types.UUIDType.get();
            case BYTES -> Types.BinaryType.get();
        };
    }
}
