package dev.jangada.tables.parquet;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.Times;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.Locale;
import java.util.UUID;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.EnumType;
import org.apache.parquet.format.IntType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.MicroSeconds;
import org.apache.parquet.format.MilliSeconds;
import org.apache.parquet.format.NanoSeconds;
import org.apache.parquet.format.NullType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeType;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.TimestampType;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.UUIDType;
import org.jspecify.annotations.Nullable;

/** Translates between the types of Parquet that no Java class stands for and the {@linkplain Shape.Scalar forms}. */
final class StoredForms {

    /** The form of a column that can be read, but whose type would be lost if it were written. */
    static final String UNKNOWN = "unknown";

    private static final long SECONDS_PER_DAY = 86_400;

    private StoredForms() {}

    /** Returns the form of a column whose values have a kind. */
    static String of(SchemaElement element, Primitive kind) {
        LogicalType logical = element.isSetLogicalType() ? element.getLogicalType() : new LogicalType();
        String old = element.isSetConverted_type() ? element.getConverted_type().name() : "";
        if (logical.isSetUNKNOWN() || element.getType() == Type.INT96) {
            return logical.isSetUNKNOWN() ? "null" : "int96";
        } else if (logical.isSetTIME() || logical.isSetTIMESTAMP()) {
            TimeUnit unit = logical.isSetTIME()
                    ? logical.getTIME().getUnit()
                    : logical.getTIMESTAMP().getUnit();
            return ((logical.isSetTIME() && logical.getTIME().isIsAdjustedToUTC() ? "utc " : "")
                            + (unit.isSetMILLIS() ? "millis" : unit.isSetNANOS() ? "nanos" : ""))
                    .strip();
        } else if (logical.isSetINTEGER()) {
            old = (logical.getINTEGER().isIsSigned() ? "INT_" : "UINT_")
                    + logical.getINTEGER().getBitWidth();
        }
        if (old.matches("U?INT_(8|16)|UINT_(32|64)") || old.endsWith("_MILLIS")) {
            return old.toLowerCase(Locale.ROOT).replaceFirst("time.*_", "");
        } else if (logical.isSetUUID() || logical.isSetENUM() || old.equals("ENUM")) {
            return logical.isSetUUID() ? "uuid" : "enum";
        } else if (logical.isSetFLOAT16()
                || (kind == Primitive.BYTES && (element.isSetLogicalType() || !old.isEmpty()))) {
            return UNKNOWN;
        }
        return kind == Primitive.BYTES && element.getType() == Type.FIXED_LEN_BYTE_ARRAY
                ? "fixed " + element.getType_length()
                : "";
    }

    /** Sets the types of an element, and returns false if the form needs nothing but those of its kind. */
    static boolean annotate(SchemaElement element, Shape.Scalar scalar) {
        String form = scalar.form();
        if (form.matches("u?int_[0-9]+")) {
            byte bits = Byte.parseByte(form.substring(form.indexOf('_') + 1));
            element.setType(bits == Long.SIZE ? Type.INT64 : Type.INT32)
                    .setConverted_type(ConvertedType.valueOf(form.toUpperCase(Locale.ROOT)))
                    .setLogicalType(LogicalType.INTEGER(new IntType(bits, form.startsWith("int"))));
        } else if (form.matches("utc|(utc )?(millis|nanos)")) {
            annotateTime(element, scalar);
        } else if (form.startsWith("fixed ") || form.equals("uuid")) {
            element.setType(Type.FIXED_LEN_BYTE_ARRAY)
                    .setType_length(form.equals("uuid") ? 16 : Integer.parseInt(form.substring("fixed ".length())));
        }
        switch (form) {
            case "null" -> element.setType(Type.INT32).setLogicalType(LogicalType.UNKNOWN(new NullType()));
            case "int96" -> element.setType(Type.INT96);
            case "uuid" -> element.setLogicalType(LogicalType.UUID(new UUIDType()));
            case "enum" ->
                element.setType(Type.BYTE_ARRAY)
                        .setConverted_type(ConvertedType.ENUM)
                        .setLogicalType(LogicalType.ENUM(new EnumType()));
            default -> {}
        }
        return element.isSetType();
    }

    private static void annotateTime(SchemaElement element, Shape.Scalar scalar) {
        long perSecond = Times.perSecond(scalar);
        TimeUnit unit = perSecond == Times.MILLIS
                ? TimeUnit.MILLIS(new MilliSeconds())
                : perSecond == Times.NANOS ? TimeUnit.NANOS(new NanoSeconds()) : TimeUnit.MICROS(new MicroSeconds());
        boolean isTime = scalar.kind() == Primitive.TIME;
        element.setType(isTime && perSecond == Times.MILLIS ? Type.INT32 : Type.INT64)
                .setLogicalType(
                        isTime
                                ? LogicalType.TIME(new TimeType(scalar.form().startsWith("utc"), unit))
                                : LogicalType.TIMESTAMP(new TimestampType(scalar.kind() == Primitive.INSTANT, unit)));
    }

    /** Returns an {@code Integer}, a {@code Long} or an array to store, or null if the value is stored as its kind is. */
    static @Nullable Object physical(Shape.Scalar scalar, Object value) {
        if (scalar.form().startsWith(Times.DURATION)) {
            return (long) value / Long.parseLong(scalar.form().substring(Times.DURATION.length()));
        }
        return switch (scalar.form()) {
            case "uint_8", "uint_16", "uint_32" -> (Object) ((Number) value).intValue();
            case "uint_64" -> (Object) ((BigDecimal) value).longValue();
            case "millis", "nanos", "utc millis", "utc nanos" -> {
                long count = Times.count(value, Times.perSecond(scalar));
                yield scalar.kind() == Primitive.TIME && scalar.form().endsWith("millis")
                        ? (Object) (int) count
                        : (Object) count;
            }
            case "uuid" ->
                ByteBuffer.allocate(16)
                        .putLong(((UUID) value).getMostSignificantBits())
                        .putLong(((UUID) value).getLeastSignificantBits())
                        .array();
            case "int96" -> int96((Instant) value);
            case UNKNOWN ->
                throw new IllegalArgumentException(
                        "has a Parquet type that cannot be written, such as FLOAT16, INTERVAL, VARIANT or GEOMETRY"
                                + " (drop the column, or replace it with Row.with)");
            default -> null;
        };
    }

    private static byte[] int96(Instant time) {
        return ByteBuffer.allocate(12)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(Math.floorMod(time.getEpochSecond(), SECONDS_PER_DAY) * Times.NANOS + time.getNano())
                .putInt((int)
                        (Math.floorDiv(time.getEpochSecond(), SECONDS_PER_DAY) + StoredColumn.JULIAN_DAY_OF_EPOCH))
                .array();
    }
}
