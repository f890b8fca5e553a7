package dev.jangada.tables.parquet;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.OldCalendar;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.Times;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.Type;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type.Repetition;

/**
 * A leaf of a Parquet schema, and the meaning of its values.
 *
 * @param index the position among the columns of a row group
 * @param element the schema as it is stored
 * @param descriptor the same for the library's decoders
 * @param shape the kind of the values
 * @param decoder converts a physical value, which is a boxed number, a boolean or an array, to that kind
 * @param mayBeJulian whether old values are in the Julian calendar; the decoder refuses those
 */
record StoredColumn(
        int index,
        SchemaElement element,
        ColumnDescriptor descriptor,
        Shape.Scalar shape,
        UnaryOperator<Object> decoder,
        boolean mayBeJulian) {

    static final long JULIAN_DAY_OF_EPOCH = 2_440_588;
    private static final long SECONDS_PER_DAY = 86_400;
    private static final int MAX_SCALE = 500;

    private record Meaning(Shape.Scalar shape, UnaryOperator<Object> decoder, boolean mayBeJulian) {

        Meaning(Shape.Scalar shape, UnaryOperator<Object> decoder) {
            this(shape, decoder, false);
        }

        static Meaning of(Primitive kind, UnaryOperator<Object> decoder) {
            return new Meaning(Shape.Scalar.of(kind), decoder);
        }

        static Meaning of(Primitive kind) {
            return of(kind, UnaryOperator.identity());
        }
    }

    /** Interprets a schema element. Throws {@link RuntimeException} if it is malformed. */
    static StoredColumn of(
            int index,
            SchemaElement element,
            int definition,
            int repetition,
            OldCalendar calendar,
            ArrowSchema.Unit unit) {
        Type type = element.getType();
        if (type == null || (type == Type.FIXED_LEN_BYTE_ARRAY && element.getType_length() <= 0)) {
            throw new IllegalArgumentException("column " + element.getName() + " has no valid type");
        }
        PrimitiveTypeName physical =
                type == Type.BYTE_ARRAY ? PrimitiveTypeName.BINARY : PrimitiveTypeName.valueOf(type.name());
        ColumnDescriptor descriptor = new ColumnDescriptor(
                new String[] {element.getName()},
                new PrimitiveType(Repetition.REQUIRED, physical, element.getType_length(), element.getName()),
                repetition,
                definition);
        LogicalType logical = element.isSetLogicalType() ? element.getLogicalType() : new LogicalType();
        Meaning meaning = element.getConverted_type() == ConvertedType.DECIMAL || logical.isSetDECIMAL()
                ? decimal(element, logical)
                : switch (type) {
                    case BOOLEAN -> Meaning.of(Primitive.BOOLEAN);
                    case FLOAT -> Meaning.of(Primitive.FLOAT);
                    case DOUBLE -> Meaning.of(Primitive.DOUBLE);
                    case INT96 -> int96(calendar.int96Limit());
                    case INT32, INT64 -> whole(element, logical, calendar);
                    case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY -> bytes(element, logical);
                };
        Shape.Scalar shape =
                meaning.shape().withForm(StoredForms.of(element, meaning.shape().kind()));
        boolean isPlain = shape.form().isEmpty() && (shape.kind() == Primitive.LONG || shape.kind() == Primitive.INT);
        if (isPlain && unit.perSecond() > 0) {
            long nanos = Times.NANOS / unit.perSecond();
            meaning = unit.kind() == Primitive.LONG
                    ? Meaning.of(Primitive.LONG, value -> Math.multiplyExact(((Number) value).longValue(), nanos))
                    : time(unit.kind(), unit.perSecond(), OldCalendar.NONE);
            shape = meaning.shape().withForm(unit.kind() == Primitive.LONG ? Times.DURATION + nanos : "");
        }
        if (unit.hasMore() && !shape.form().startsWith(Times.DURATION)) {
            shape = shape.withArrow(unit.zone());
        }
        return new StoredColumn(index, element, descriptor, shape, meaning.decoder(), meaning.mayBeJulian());
    }

    StoredColumn withForm(String form) {
        return new StoredColumn(index, element, descriptor, shape.withForm(form), decoder, mayBeJulian);
    }

    /** Returns whether the writer knew no type for the column, because all of its values are null. */
    boolean isAlwaysNull() {
        return element.isSetLogicalType() && element.getLogicalType().isSetUNKNOWN();
    }

    /** Returns whether the physical values are the values of the column. */
    boolean isPlain() {
        return decoder.equals(UnaryOperator.identity()) && !isAlwaysNull();
    }

    /** Returns whether the decoder is certain to refuse no physical value. */
    boolean decodesAll() {
        Type type = element.getType();
        boolean isTimestamp =
                (element.isSetLogicalType() && element.getLogicalType().isSetTIMESTAMP())
                        || String.valueOf(element.getConverted_type()).startsWith("TIMESTAMP_");
        return isPlain()
                || (shape.kind() == Primitive.DECIMAL
                        && type != Type.BYTE_ARRAY
                        && element.getType_length() <= 2 * Long.BYTES)
                || (!mayBeJulian && (isTimestamp || (shape.kind() == Primitive.DATE && type == Type.INT32)));
    }

    private static Meaning decimal(SchemaElement element, LogicalType logical) {
        int scale = logical.isSetDECIMAL() ? logical.getDECIMAL().getScale() : element.getScale();
        int precision = logical.isSetDECIMAL() ? logical.getDECIMAL().getPrecision() : element.getPrecision();
        boolean isWhole = element.getType() == Type.INT32 || element.getType() == Type.INT64;
        boolean isBytes = element.getType() == Type.BYTE_ARRAY || element.getType() == Type.FIXED_LEN_BYTE_ARRAY;
        if (scale < 0 || scale > MAX_SCALE || !(isWhole || isBytes)) {
            throw new IllegalArgumentException("column " + element.getName() + " is not a valid decimal");
        }
        return new Meaning(
                new Shape.Scalar(Primitive.DECIMAL, Map.of(), precision, scale),
                value -> isWhole
                        ? BigDecimal.valueOf(((Number) value).longValue(), scale)
                        : Conversions.storedDecimal((byte[]) value, scale));
    }

    private static Meaning whole(SchemaElement element, LogicalType logical, OldCalendar calendar) {
        ConvertedType converted = element.getConverted_type();
        String old = converted == null ? "" : converted.name();
        long oldUnit = old.endsWith("MILLIS") ? Times.MILLIS : Times.MICROS;
        if (logical.isSetTIMESTAMP()) {
            Primitive kind = logical.getTIMESTAMP().isIsAdjustedToUTC() ? Primitive.INSTANT : Primitive.DATE_TIME;
            return time(kind, perSecond(logical.getTIMESTAMP().getUnit()), calendar.limit(kind));
        } else if (logical.isSetTIME() || old.startsWith("TIME_")) {
            return time(
                    Primitive.TIME,
                    logical.isSetTIME() ? perSecond(logical.getTIME().getUnit()) : oldUnit,
                    OldCalendar.NONE);
        } else if (old.startsWith("TIMESTAMP_")) {
            return time(Primitive.INSTANT, oldUnit, calendar.limit(Primitive.INSTANT));
        } else if (logical.isSetDATE() || converted == ConvertedType.DATE) {
            return time(Primitive.DATE, 1, calendar.limit(Primitive.DATE));
        }
        boolean isUnsigned = isUnsigned(element);
        if (element.getType() == Type.INT32) {
            return isUnsigned
                    ? Meaning.of(Primitive.LONG, value -> Integer.toUnsignedLong((Integer) value))
                    : Meaning.of(Primitive.INT);
        }
        return isUnsigned
                ? new Meaning(
                        new Shape.Scalar(Primitive.DECIMAL, Map.of(), 20, 0),
                        value -> new BigDecimal(Long.toUnsignedString((Long) value)))
                : Meaning.of(Primitive.LONG);
    }

    static boolean isUnsigned(SchemaElement element) {
        return (element.isSetLogicalType() && element.getLogicalType().isSetINTEGER())
                ? !element.getLogicalType().getINTEGER().isIsSigned()
                : String.valueOf(element.getConverted_type()).startsWith("UINT_");
    }

    private static long perSecond(TimeUnit unit) {
        if (!unit.isSet()) {
            throw new IllegalArgumentException("a time has an unknown unit");
        }
        return unit.isSetMILLIS() ? Times.MILLIS : unit.isSetMICROS() ? Times.MICROS : Times.NANOS;
    }

    private static Meaning time(Primitive kind, long perSecond, long limit) {
        LongFunction<Object> reader = Times.reader(kind, perSecond, limit);
        return new Meaning(
                Shape.Scalar.of(kind), value -> reader.apply(((Number) value).longValue()), limit != OldCalendar.NONE);
    }

    private static Meaning bytes(SchemaElement element, LogicalType logical) {
        ConvertedType converted = element.getConverted_type();
        if (logical.isSetUUID()) {
            return Meaning.of(Primitive.UUID, value -> Conversions.uuid((byte[]) value));
        } else if (logical.isSetFLOAT16() && element.getType_length() == Short.BYTES) {
            return Meaning.of(Primitive.FLOAT, value -> float16((byte[]) value));
        } else if (logical.isSetJSON() || converted == ConvertedType.JSON) {
            return Meaning.of(Primitive.JSON);
        }
        boolean isText = logical.isSetSTRING()
                || logical.isSetENUM()
                || converted == ConvertedType.UTF8
                || converted == ConvertedType.ENUM;
        return Meaning.of(isText ? Primitive.STRING : Primitive.BYTES);
    }

    private static Meaning int96(long limit) {
        return new Meaning(
                Shape.Scalar.of(Primitive.INSTANT), value -> int96((byte[]) value, limit), limit != OldCalendar.NONE);
    }

    /** Converts the nanosecond of a day and a Julian day. */
    private static Instant int96(byte[] bytes, long limit) {
        ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        long nanos = in.getLong();
        long seconds = (in.getInt() - JULIAN_DAY_OF_EPOCH) * SECONDS_PER_DAY;
        if (nanos < 0) {
            // Spark adds the Julian epoch in microseconds, which overflows for the largest times. Overflowing back
            // undoes it.
            long micros = seconds * Times.MICROS + nanos / (Times.NANOS / Times.MICROS);
            return (Instant)
                    Times.reader(Primitive.INSTANT, Times.MICROS, limit).apply(micros);
        }
        return Times.instant(seconds, nanos, limit);
    }

    /** Converts an IEEE 754 half-precision number: a sign, 5 bits of exponent and 10 bits of fraction. */
    private static float float16(byte[] bytes) {
        int exponent = (bytes[1] >> 2) & 0x1f;
        int fraction = (bytes[1] & 0x3) << Byte.SIZE | (bytes[0] & 0xff);
        float magnitude = exponent == 0x1f
                ? (fraction == 0 ? Float.POSITIVE_INFINITY : Float.NaN)
                : Math.scalb((float) (exponent == 0 ? 2 * fraction : 1024 + fraction), exponent - 25);
        return bytes[1] < 0 ? -magnitude : magnitude;
    }
}
