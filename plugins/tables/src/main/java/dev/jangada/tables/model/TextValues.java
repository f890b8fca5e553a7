package dev.jangada.tables.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.NumberOutput;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.Schema.Primitive;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts single values to and from the text of CSV, JSON and directory names. A failure is an
 * {@link IllegalArgumentException} whose message has no subject, as in "is not a number".
 */
public final class TextValues {

    private static final Pattern TIME_WITH_OFFSET =
            Pattern.compile("(.+[T ][0-9:.]+?) ?(Z|UTC|[+-][0-9]{2}(?::?[0-9]{2}){0,2})");

    private static final int SECONDS_END = "2026-01-31T23:59:59".length();
    private static final int NANO_DIGITS = 9;

    private TextValues() {}

    /** Returns a function that parses text, which it does not retain, as a value of a shape. */
    public static Function<Utf8, Object> parser(Shape.Scalar shape, Optional<ZoneId> zone) {
        Primitive kind = shape.kind();
        if (!shape.constants().isEmpty()) {
            return text -> constant(shape, text);
        }
        return switch (kind) {
            case LONG, INT, SHORT, BYTE -> text -> whole(kind, text);
            case DOUBLE, FLOAT, EXACT_SUM -> text -> floating(kind, text);
            case BOOLEAN -> TextValues::truth;
            case BYTES -> TextValues::base64;
            case INSTANT -> text -> instant(text, zone);
            case DATE_TIME -> TextValues::dateTime;
            case STRING, TEXT, DECIMAL, DATE, TIME, UUID -> kind::parseValue;
        };
    }

    private static Object constant(Shape.Scalar shape, Utf8 text) {
        Object constant = shape.constants().get(text.toString());
        if (constant == null) {
            throw new IllegalArgumentException("is not one of "
                    + ColumnNames.list(List.copyOf(shape.constants().keySet())));
        }
        return constant;
    }

    /** Also accepts a number such as 1.0, which pandas writes in a column of whole numbers that has missing values. */
    private static Object whole(Primitive kind, Utf8 text) {
        if (text.length() < 2 || text.byteAt(text.length() - 2) != '.' || text.byteAt(text.length() - 1) != '0') {
            try {
                return kind.parseValue(text);
            } catch (IllegalArgumentException e) {
                if (text.indexOf('.') < 0 && text.indexOf('e') < 0 && text.indexOf('E') < 0) {
                    throw e;
                }
            }
        }
        Object number;
        try {
            number = Primitive.DECIMAL.parseValue(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("is not a whole number", e);
        }
        return Conversions.number(number, kind);
    }

    /** Also accepts the spellings of NaN and infinity that C and Python use. */
    private static Object floating(Primitive kind, Utf8 text) {
        if (text.isEmpty() || text.byteAt(text.length() - 1) <= '9') {
            return kind.parseValue(text);
        }
        return kind.parseValue(
                switch (text.toString().toLowerCase(Locale.ROOT)) {
                    case "nan", "-nan" -> Utf8.of("NaN");
                    case "inf", "+inf", "infinity", "+infinity" -> Utf8.of("Infinity");
                    case "-inf", "-infinity" -> Utf8.of("-Infinity");
                    default -> text;
                });
    }

    private static Object truth(Utf8 text) {
        return switch (text.toString().toLowerCase(Locale.ROOT)) {
            case "true", "t", "1" -> true;
            case "false", "f", "0" -> false;
            default -> throw new IllegalArgumentException("is neither true nor false");
        };
    }

    private static Object base64(Utf8 text) {
        try {
            return Base64.getDecoder().decode(text.toByteArray());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("is not Base64 (to get the bytes of the text, use a Utf8)", e);
        }
    }

    private static Instant instant(Utf8 text, Optional<ZoneId> zone) {
        int last = text.length() - 1;
        LocalDateTime usual = last > 0 && text.byteAt(last) == 'Z' ? usualDateTime(text.slice(0, last)) : null;
        if (usual != null) {
            return usual.toInstant(ZoneOffset.UTC);
        }
        Matcher parts = TIME_WITH_OFFSET.matcher(text.length() > 2 * Long.SIZE ? "" : text.toString());
        boolean hasOffset = parts.matches();
        LocalDateTime local;
        try {
            local = dateTime(hasOffset ? Utf8.of(parts.group(1)) : text);
            if (hasOffset) {
                return local.toInstant(ZoneOffset.of(parts.group(2).replace("UTC", "Z")));
            }
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IllegalArgumentException("is not a time like 2026-01-31T23:59:59Z", e);
        }
        return Times.inZone(
                local,
                zone.orElseThrow(() ->
                        new IllegalArgumentException("has no time zone (use a LocalDateTime, or call zone(...))")));
    }

    private static LocalDateTime dateTime(Utf8 text) {
        LocalDateTime usual = usualDateTime(text);
        return usual != null ? usual : (LocalDateTime) Primitive.DATE_TIME.parseValue(text);
    }

    /** Reads the form with seconds and an optional fraction, which is ten times as fast as the JDK's parser. */
    private static @Nullable LocalDateTime usualDateTime(Utf8 text) {
        int fraction = text.length() - SECONDS_END - 1;
        if (fraction < -1 || fraction == 0 || fraction > NANO_DIGITS) {
            return null;
        }
        String pattern = "0000-00-00T00:00:00.000000000";
        int[] fields = new int[7];
        int field = 0;
        for (int i = 0; i < pattern.length(); i++) {
            int next = i < text.length() ? text.byteAt(i) : pattern.charAt(i);
            if (pattern.charAt(i) == '0' && next >= '0' && next <= '9') {
                fields[field] = 10 * fields[field] + next - '0';
            } else if (next == pattern.charAt(i) || (next == ' ' && pattern.charAt(i) == 'T')) {
                field++;
            } else {
                return null;
            }
        }
        try {
            return LocalDateTime.of(fields[0], fields[1], fields[2], fields[3], fields[4], fields[5], fields[6]);
        } catch (DateTimeException e) {
            return null; // The general parser reports it.
        }
    }

    /** Returns the text of a value. It is the same on every JDK, which is not true of {@link Double#toString}. */
    public static String format(Shape.Scalar shape, Object value) {
        return switch (shape.kind()) {
            case STRING -> value instanceof Enum<?> constant ? constant.name() : (String) value;
            case TEXT -> string((Utf8) value);
            case BYTES -> Base64.getEncoder().encodeToString((byte[]) value);
            case DOUBLE -> NumberOutput.toString((Double) value, true);
            case FLOAT -> NumberOutput.toString((Float) value, true);
            case EXACT_SUM -> NumberOutput.toString(((ExactSum) value).value(), true);
            case DECIMAL ->
                Conversions.toDeclaredScale((BigDecimal) value, shape).toPlainString();
            case TIME -> DateTimeFormatter.ISO_LOCAL_TIME.format((LocalTime) value);
            case DATE_TIME -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format((LocalDateTime) value);
            case LONG, INT, SHORT, BYTE, BOOLEAN, DATE, INSTANT, UUID -> value.toString();
        };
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
