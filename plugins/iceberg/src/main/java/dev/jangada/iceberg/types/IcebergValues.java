package dev.jangada.iceberg.types;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.text.Utf8;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.OldCalendar;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.Times;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.Base64;
import java.util.Optional;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.util.ByteBuffers;

/**
 * Translates single values. Iceberg holds dates and times as numbers, and bytes in buffers. Methods throw
 * {@link IllegalArgumentException} for a value that its type cannot hold exactly.
 */
public final class IcebergValues {
    private IcebergValues() {}

    /** Returns Iceberg's form of a value. A string may be the array of its bytes. */
    public static Object toIceberg(Shape.Scalar shape, Object value) {
        return switch (shape.kind()) {
            case DATE -> Times.days((LocalDate) value);
            case TIME, DATE_TIME, INSTANT -> Times.count(value, Times.perSecond(shape));
            case BYTES -> ByteBuffer.wrap((byte[]) value);
            case STRING -> value instanceof byte[] bytes ? TextValues.string(Utf8.wrap(bytes)) : value;
            case DECIMAL -> Conversions.toDeclaredScale((BigDecimal) value, shape);
            default -> value;
        };
    }

    /** Returns a value of Iceberg as the decoder of a Parquet column would. */
    public static Object fromIceberg(Shape.Scalar shape, Object value) {
        return switch (shape.kind()) {
            case DATE -> LocalDate.ofEpochDay((Integer) value);
            case TIME, DATE_TIME, INSTANT ->
                Times.reader(shape.kind(), Times.perSecond(shape), OldCalendar.NONE)
                        .apply((Long) value);
            case BYTES -> ByteBuffers.toByteArray((ByteBuffer) value);
            case STRING -> value.toString().getBytes(UTF_8);
            default -> value;
        };
    }

    /** Returns Iceberg's form of the value that a text spells. */
    public static Object parse(Shape.Scalar shape, Utf8 text) {
        return toIceberg(shape, TextValues.parser(shape, Optional.empty()).apply(text));
    }

    /** Returns an exact text for a value of Iceberg. */
    public static String encode(Type type, Object value) {
        return Base64.getEncoder()
                .encodeToString(
                        ByteBuffers.toByteArray(org.apache.iceberg.types.Conversions.toByteBuffer(type, value)));
    }

    /** Reverses {@link #encode}. The type may have been widened since. */
    public static Object decode(Type type, String text) {
        Object value = org.apache.iceberg.types.Conversions.fromByteBuffer(
                type, ByteBuffer.wrap(Base64.getDecoder().decode(text)));
        return value instanceof CharSequence characters ? characters.toString() : value;
    }
}
