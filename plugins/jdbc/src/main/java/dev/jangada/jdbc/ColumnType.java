package dev.jangada.jdbc;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Shape;
import java.util.Map;

/**
 * The type of a column in PostgreSQL. A type that has no class of its own, such as an interval, is text, which the
 * server converts without loss.
 *
 * @param name its name in {@code pg_type}; that of an array starts with an underscore
 * @param precision the digits of a numeric, or 0 if they are not declared
 * @param scale the digits after the point, also of the seconds of a time
 */
record ColumnType(String name, int precision, int scale) {
    private static final int MODIFIER_HEADER = 4;
    private static final int MICROSECOND_DIGITS = 6;

    /** Interprets the {@code atttypmod} of a column, which is -1 if nothing is declared. */
    static ColumnType of(String name, int modifier) {
        if (name.endsWith("numeric") && modifier >= MODIFIER_HEADER) {
            int bits = modifier - MODIFIER_HEADER;
            int scale = ((bits & 0x7ff) ^ 1024) - 1024; // numeric.c stores a sign in eleven bits.
            return new ColumnType(name, bits >> Short.SIZE, scale);
        }
        return new ColumnType(name, 0, name.contains("time") ? (modifier < 0 ? MICROSECOND_DIGITS : modifier) : 0);
    }

    /** Returns the shape of a single value, or of an element of an array. */
    Shape.Scalar scalar() {
        return switch (name.replaceFirst("^_", "")) {
            case "bool" -> Shape.Scalar.of(Primitive.BOOLEAN);
            case "int2", "smallserial" -> Shape.Scalar.of(Primitive.SHORT);
            case "int4", "serial" -> Shape.Scalar.of(Primitive.INT);
            case "int8", "bigserial" -> Shape.Scalar.of(Primitive.LONG);
            case "float4" -> Shape.Scalar.of(Primitive.FLOAT);
            case "float8" -> Shape.Scalar.of(Primitive.DOUBLE);
            case "numeric" -> new Shape.Scalar(Primitive.DECIMAL, Map.of(), precision, scale);
            case "date" -> Shape.Scalar.of(Primitive.DATE);
            case "time" -> Shape.Scalar.of(Primitive.TIME);
            case "timestamp" -> Shape.Scalar.of(Primitive.DATE_TIME);
            case "timestamptz" -> Shape.Scalar.of(Primitive.INSTANT);
            case "uuid" -> Shape.Scalar.of(Primitive.UUID).withForm("uuid");
            case "bytea" -> Shape.Scalar.of(Primitive.BYTES);
            case "json", "jsonb" -> Shape.Scalar.of(Primitive.JSON);
            default -> Shape.Scalar.of(Primitive.STRING);
        };
    }

    /** Returns whether it keeps less than microseconds of a time. */
    boolean roundsTimes() {
        return name.contains("time") && scale < MICROSECOND_DIGITS;
    }

    /** Returns the shape of a value that is not null. */
    Shape shape() {
        return name.startsWith("_") ? new Shape.ListOf(new Shape.Maybe(scalar())) : scalar();
    }
}
