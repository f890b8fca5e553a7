package dev.jangada.tables.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.Times;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Locale;
import java.util.UUID;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.DateType;
import org.apache.parquet.format.DecimalType;
import org.apache.parquet.format.EnumType;
import org.apache.parquet.format.IntType;
import org.apache.parquet.format.JsonType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.MicroSeconds;
import org.apache.parquet.format.MilliSeconds;
import org.apache.parquet.format.NanoSeconds;
import org.apache.parquet.format.NullType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.StringType;
import org.apache.parquet.format.TimeType;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.TimestampType;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.UUIDType;

/** Translates single values, with their kinds and {@linkplain Shape.Scalar forms}, into the types of Parquet. */
final class StoredForms {

    /** The form of a column that can be read, but whose type would be lost if it were written. */
    static final String UNKNOWN = "unknown";

    private static final long SECONDS_PER_DAY = 86_400;
    private static final int INT_DIGITS = 9;
    private static final int LONG_DIGITS = 18;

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

    /** Sets the types of an element, and returns the {@linkplain PageBuffer#width width} of its values. */
    static int annotate(SchemaElement element, Shape.Scalar scalar) {
        String form = scalar.form();
        if (form.startsWith("int_") || form.startsWith("uint_")) {
            annotateInteger(element, Byte.parseByte(form.substring(form.indexOf('_') + 1)), form.startsWith("int"));
        } else if (form.startsWith("fixed ") && !form.equals("fixed 0")) { // Parquet has no fixed length of 0.
            element.setType(Type.FIXED_LEN_BYTE_ARRAY)
                    .setType_length(Integer.parseInt(form.substring("fixed ".length())));
        } else {
            switch (form) {
                case "null" -> element.setType(Type.INT32).setLogicalType(LogicalType.UNKNOWN(new NullType()));
                case "int96" -> element.setType(Type.INT96);
                case "uuid" ->
                    element.setType(Type.FIXED_LEN_BYTE_ARRAY)
                            .setType_length(16)
                            .setLogicalType(LogicalType.UUID(new UUIDType()));
                case "enum" -> set(element, Type.BYTE_ARRAY, ConvertedType.ENUM, LogicalType.ENUM(new EnumType()));
                default -> annotateKind(element, scalar);
            }
        }
        return switch (element.getType()) {
            case BOOLEAN -> 1;
            case INT32, FLOAT -> Integer.BYTES;
            case INT64, DOUBLE -> Long.BYTES;
            case INT96 -> Long.BYTES + Integer.BYTES;
            case FIXED_LEN_BYTE_ARRAY -> element.getType_length();
            case BYTE_ARRAY -> PageBuffer.VARIABLE;
        };
    }

    private static void annotateKind(SchemaElement element, Shape.Scalar scalar) {
        switch (scalar.kind()) {
            case STRING, TEXT, UUID -> // Spark cannot read the type UUID.
                set(element, Type.BYTE_ARRAY, ConvertedType.UTF8, LogicalType.STRING(new StringType()));
            case JSON -> set(element, Type.BYTE_ARRAY, ConvertedType.JSON, LogicalType.JSON(new JsonType()));
            case BYTES -> element.setType(Type.BYTE_ARRAY);
            case SHORT, BYTE -> annotateInteger(element, (byte) (scalar.kind() == Primitive.BYTE ? 8 : 16), true);
            case INT -> element.setType(Type.INT32);
            case LONG -> element.setType(Type.INT64);
            case DOUBLE, EXACT_SUM -> element.setType(Type.DOUBLE);
            case FLOAT -> element.setType(Type.FLOAT);
            case BOOLEAN -> element.setType(Type.BOOLEAN);
            case DATE -> set(element, Type.INT32, ConvertedType.DATE, LogicalType.DATE(new DateType()));
            case TIME, DATE_TIME, INSTANT -> annotateTime(element, scalar);
            case DECIMAL -> {
                int digits = scalar.precision();
                Type type = digits <= INT_DIGITS ? Type.INT32 : Type.INT64;
                set(element, type, ConvertedType.DECIMAL, LogicalType.DECIMAL(new DecimalType(scalar.scale(), digits)));
                element.setPrecision(digits).setScale(scalar.scale());
                if (digits > LONG_DIGITS) {
                    element.setType(Type.FIXED_LEN_BYTE_ARRAY).setType_length(decimalBytes(scalar));
                }
            }
        }
    }

    private static void set(SchemaElement element, Type type, ConvertedType old, LogicalType logical) {
        element.setType(type).setConverted_type(old).setLogicalType(logical);
    }

    private static void annotateInteger(SchemaElement element, byte bits, boolean isSigned) {
        ConvertedType old = ConvertedType.valueOf((isSigned ? "INT_" : "UINT_") + bits);
        set(element, bits < Long.SIZE ? Type.INT32 : Type.INT64, old, LogicalType.INTEGER(new IntType(bits, isSigned)));
    }

    /** Returns the bytes that the digits and a sign need. Each digit takes log2(10) bits, a little less than 3.322. */
    private static int decimalBytes(Shape.Scalar scalar) {
        return (scalar.precision() * 3322 / 1000 + 2 + Byte.SIZE - 1) / Byte.SIZE;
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
        if (scalar.kind() == Primitive.INSTANT && perSecond == Times.MICROS) {
            element.setConverted_type(ConvertedType.TIMESTAMP_MICROS);
        }
    }

    /** Copies a value into its column, or throws {@link IllegalArgumentException} if it cannot be stored exactly. */
    static void write(Shape.Scalar scalar, Object value, int repetition, ChunkWriter out) {
        if (!scalar.form().isEmpty() && writeForm(scalar.form(), value, repetition, out)) {
            return;
        }
        switch (scalar.kind()) {
            case STRING, TEXT, UUID, JSON ->
                out.add(Utf8.wrap(TextValues.format(scalar, value).getBytes(UTF_8)), repetition);
            case BYTES -> out.add(Utf8.wrap((byte[]) value), repetition);
            case LONG -> out.add((long) value, repetition);
            case INT, SHORT, BYTE -> out.add(((Number) value).intValue(), repetition);
            case DATE -> out.add(Times.days((LocalDate) value), repetition);
            case TIME, DATE_TIME, INSTANT -> out.add(Times.count(value, Times.perSecond(scalar)), repetition);
            case DOUBLE -> out.add(Double.doubleToLongBits((double) value), repetition);
            case EXACT_SUM -> out.add(Double.doubleToLongBits(((ExactSum) value).value()), repetition);
            case FLOAT -> out.add(Float.floatToIntBits((float) value), repetition);
            case BOOLEAN -> out.add((boolean) value ? 1 : 0, repetition);
            case DECIMAL -> {
                BigDecimal scaled = Conversions.toDeclaredScale((BigDecimal) value, scalar);
                if (scalar.precision() <= LONG_DIGITS) {
                    out.add(scaled.scaleByPowerOfTen(scalar.scale()).longValue(), repetition);
                } else {
                    out.add(Utf8.wrap(signExtended(scaled.unscaledValue(), decimalBytes(scalar))), repetition);
                }
            }
        }
    }

    /** Returns false if the value is stored as its kind is. */
    private static boolean writeForm(String form, Object value, int repetition, ChunkWriter out) {
        if (form.startsWith(Times.DURATION)) {
            out.add((long) value / Long.parseLong(form.substring(Times.DURATION.length())), repetition);
        } else if (form.startsWith("uint_")) {
            out.add(((Number) value).longValue(), repetition);
        } else if (form.equals("uuid") || form.equals("int96")) {
            out.add(Utf8.wrap(value instanceof UUID id ? uuid(id) : int96((Instant) value)), repetition);
        } else if (form.equals(UNKNOWN)) {
            throw new IllegalArgumentException(
                    "has a Parquet type that cannot be written, such as FLOAT16, INTERVAL, VARIANT or GEOMETRY"
                            + " (drop the column, or replace it with Row.with)");
        } else {
            return false;
        }
        return true;
    }

    private static byte[] signExtended(BigInteger number, int length) {
        byte[] minimal = number.toByteArray();
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) (number.signum() < 0 ? -1 : 0));
        System.arraycopy(minimal, 0, bytes, length - minimal.length, minimal.length);
        return bytes;
    }

    private static byte[] uuid(UUID id) {
        return ByteBuffer.allocate(16)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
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
