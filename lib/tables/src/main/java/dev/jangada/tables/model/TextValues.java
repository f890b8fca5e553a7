package dev.jangada.tables.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.NumberOutput;
import dev.jangada.api.internal.codec.DoubleParser;
import dev.jangada.api.internal.codec.TimeParser;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.internal.text.ShortNumbers;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.Schema.Primitive;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts single values to and from the text of CSV, JSON and directory names. A failure is an
 * {@link IllegalArgumentException} whose message has no subject, as in "is not a number".
 */
public final class TextValues {

    private TextValues() {}

    /**
     * Returns a function that parses text, which it does not retain, as a value of a shape. It uses the parser of
     * {@code Tsv}, with two options: bytes are in Base64, and a time without an offset is in {@code zone}.
     */
    public static Function<Utf8, Object> parser(Shape.Scalar shape, Optional<ZoneId> zone) {
        if (!shape.constants().isEmpty()) {
            return text -> constant(shape, text);
        } else if (shape.form().equals(DetectedValues.WITH_OFFSET)) {
            return TextValues::withOffset;
        }
        Function<Utf8, Object> declared = switch (shape.kind()) {
            case BYTES -> TextValues::base64;
            case INSTANT -> text -> TimeParser.instant(text, zone.orElse(null));
            default -> shape.kind()::parseValue;
        };
        return DetectedValues.isGuess(shape) ? DetectedValues.parser(shape, declared) : declared;
    }

    /**
     * Parses the most common texts that do not repeat, without the indirect calls of a {@link #parser}, or returns
     * null.
     */
    public static @Nullable Object plainNumber(Primitive kind, byte[] bytes, int offset, int length) {
        if (kind == Primitive.LONG) {
            long number = ShortNumbers.whole(bytes, offset, length);
            return number < 0 ? null : number;
        } else if (kind == Primitive.DOUBLE) {
            double number = DoubleParser.parse(bytes, offset, length);
            return Math.abs(number) < DoubleParser.EXACT_LIMIT ? number : null;
        }
        return kind == Primitive.DECIMAL ? ShortNumbers.decimal(bytes, offset, length) : null;
    }

    private static String withOffset(Utf8 text) {
        TimeText time = TimeText.of(text.toString());
        String iso = time == null || time.offset() == null ? null : time.iso(TimeText.Order.UNKNOWN, Primitive.INSTANT);
        if (iso == null || DetectedValues.hasNanoseconds(iso)) {
            throw new IllegalArgumentException("was detected as instant, but has another value");
        }
        return iso;
    }

    private static Object constant(Shape.Scalar shape, Utf8 text) {
        Object constant = shape.constants().get(text.toString());
        if (constant == null) {
            throw new IllegalArgumentException("is not one of "
                    + ColumnNames.list(List.copyOf(shape.constants().keySet())));
        }
        return constant;
    }

    private static Object base64(Utf8 text) {
        try {
            return Base64.getDecoder().decode(text.toByteArray());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("is not Base64 (to get the bytes of the text, use a Utf8)", e);
        }
    }

    /** Returns the text of a value. It is the same on every JDK, which is not true of {@link Double#toString}. */
    public static String format(Shape.Scalar shape, Object value) {
        return switch (shape.kind()) {
            case STRING -> value instanceof Enum<?> constant ? constant.name() : wellFormed((String) value);
            case TEXT -> string((Utf8) value);
            case BYTES -> Base64.getEncoder().encodeToString((byte[]) value);
            case DOUBLE -> NumberOutput.toString((Double) value, true);
            case FLOAT -> NumberOutput.toString((Float) value, true);
            case EXACT_SUM -> NumberOutput.toString(((ExactSum) value).value(), true);
            case DECIMAL ->
                Conversions.toDeclaredScale((BigDecimal) value, shape).toPlainString();
            case TIME -> DateTimeFormatter.ISO_LOCAL_TIME.format((LocalTime) value);
            case DATE_TIME -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format((LocalDateTime) value);
            case LONG, INT, SHORT, BYTE, BOOLEAN, DATE, INSTANT, UUID, JSON -> value.toString();
        };
    }

    /** Refuses a string that an encoder would change, by writing a question mark for half of a character. */
    private static String wellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i)) && Character.isBmpCodePoint(text.codePointAt(i++))) {
                throw new IllegalArgumentException(
                        "has an unpaired surrogate (convert the input to UTF-8, and cut text between code points)");
            }
        }
        return text;
    }

    /** Decodes text that must be valid UTF-8. */
    public static String string(Utf8 text) {
        String decoded = text.toString(UTF_8);
        if (decoded.indexOf('\ufffd') >= 0 && !Utf8.of(decoded).equals(text)) {
            throw new IllegalArgumentException("is not UTF-8");
        }
        return decoded;
    }

    /** Shortens and quotes a value for a message. */
    public static String quote(Object value) {
        Utf8 text = value instanceof byte[] bytes ? Utf8.wrap(bytes) : value instanceof Utf8 given ? given : null;
        return text == null
                ? PrintableText.quoted(value.toString())
                : PrintableText.quoted(text.bytes(), text.offset(), text.offset() + text.length());
    }
}
