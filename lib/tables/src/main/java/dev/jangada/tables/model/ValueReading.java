package dev.jangada.tables.model;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.InputNote;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * How the text of one column becomes values, as a survey has decided it. A reading rewrites each text as programs write
 * it, and leaves the rest to {@link TextValues}. Immutable.
 *
 * @param style the notation
 * @param detail the unit of numbers, or the pattern of {@link Style#PATTERN}; otherwise empty
 * @param doubt if several readings fit the sample, the message for a job that uses the column; otherwise empty
 * @param notes what the summary of a job that reads the column says
 */
public record ValueReading(Style style, String detail, String doubt, List<InputNote> notes) {
    public static final ValueReading PLAIN = of(Style.PLAIN, "");

    private static final Pattern THOUSANDS = Pattern.compile("-?[1-9][0-9]{0,2}\\.[0-9]{3}");

    /** The notations of values. */
    public enum Style {
        /** As programs write numbers, and ISO 8601. */
        PLAIN,
        /** The same in a file that a job has written, in which NaN is never a missing value. */
        WRITTEN,
        /** As programs write numbers, but nothing shows whether 12.000 is 12 or 12000. */
        PLAIN_WITHOUT_THOUSANDS,
        /** Any {@link NumberText} with a decimal point. */
        DECIMAL_POINT,
        DECIMAL_COMMA,
        /** Any {@link TimeText} that shows its order. */
        TIMES,
        DAY_FIRST,
        MONTH_FIRST,
        /** A {@link TimePattern} that the user has given. */
        PATTERN,
        /** Truth values may also be yes, no, y and n. */
        YES_OR_NO
    }

    /** Returns a reading without doubts and notes. */
    public static ValueReading of(Style style, String detail) {
        return new ValueReading(style, detail, "", List.of());
    }

    public ValueReading withDoubt(String message) {
        return new ValueReading(style, detail, message, notes);
    }

    /** Returns this reading with a further note. */
    public ValueReading noting(InputNote.Kind kind, String column, String what) {
        List<InputNote> more = new ArrayList<>(notes);
        more.add(new InputNote(kind, column, what));
        return new ValueReading(style, detail, doubt, List.copyOf(more));
    }

    /** Returns whether a text that {@link TextValues#plainNumber} accepts for a kind has that value. */
    public boolean keepsPlainNumbers(Primitive kind) {
        return Conversions.isWhole(kind) || (style != Style.DECIMAL_COMMA && style != Style.PLAIN_WITHOUT_THOUSANDS);
    }

    /** Returns whether a {@linkplain Markers marker} is a value of a shape, as NaN is of a declared {@code double}. */
    public boolean isNumber(String marker, Shape.Scalar shape) {
        return (shape.kind() == Primitive.DOUBLE || shape.kind() == Primitive.FLOAT)
                && (style == Style.WRITTEN || !DetectedValues.isGuess(shape))
                && DetectedValues.isNotFinite(marker);
    }

    /** Returns a parser as {@link TextValues#parser} does, for texts without padding. */
    public Function<Utf8, Object> parser(Shape.Scalar shape, Optional<ZoneId> zone) {
        Function<Utf8, Object> plain = TextValues.parser(shape, zone);
        Primitive kind = shape.form().equals(DetectedValues.WITH_OFFSET) ? Primitive.INSTANT : shape.kind();
        return switch (style) {
            case PLAIN, WRITTEN -> plain;
            case PLAIN_WITHOUT_THOUSANDS -> text -> plain.apply(withoutThousands(text));
            case DECIMAL_POINT -> text -> plain.apply(number(text, '.'));
            case DECIMAL_COMMA -> text -> plain.apply(number(text, ','));
            case TIMES -> text -> plain.apply(time(text, TimeText.Order.UNKNOWN, kind));
            case DAY_FIRST -> text -> plain.apply(time(text, TimeText.Order.DAY_FIRST, kind));
            case MONTH_FIRST -> text -> plain.apply(time(text, TimeText.Order.MONTH_FIRST, kind));
            case PATTERN -> {
                TimePattern pattern = new TimePattern(detail);
                yield text -> pattern.parse(text.toString(), kind, zone);
            }
            case YES_OR_NO -> text -> plain.apply(truth(text));
        };
    }

    private static Utf8 withoutThousands(Utf8 text) {
        int point = text.length() - ".000".length();
        if (point > 0
                && text.byteAt(point) == '.'
                && THOUSANDS.matcher(text.toString()).matches()) {
            throw new IllegalArgumentException("has a point that may separate thousands, and the first rows do not show"
                    + " whether it does (say whether the column has a decimal comma)");
        }
        return text;
    }

    private Utf8 number(Utf8 text, char separator) {
        boolean isPlain = true;
        for (int i = 0; isPlain && i < text.length(); i++) {
            byte next = text.byteAt(i);
            isPlain = Markers.isDigit(next) || (next == '-' && i == 0) || (next == '.' && separator == '.');
        }
        NumberText number = isPlain ? null : NumberText.of(text.toString());
        if (number == null) {
            return text; // The plain parser accepts it or says why not.
        } else if (!number.unit().isEmpty() && !number.unit().equals(detail)) {
            throw new IllegalArgumentException(
                    detail.isEmpty() ? "has a unit, which its first rows lack" : "has another unit than " + detail);
        }
        String plain = number.plain(separator);
        if (plain == null) {
            throw new IllegalArgumentException(
                    "is not a number with a decimal " + (separator == '.' ? "point" : "comma"));
        }
        return Utf8.of(plain);
    }

    private static Utf8 time(Utf8 text, TimeText.Order order, Primitive kind) {
        String written = text.toString();
        if (written.length() == "20260131".length() && written.chars().allMatch(Markers::isDigit)) {
            written = written.substring(0, 4) + "-" + written.substring(4, 6) + "-" + written.substring(6);
        }
        TimeText time = TimeText.of(written);
        String iso = time == null ? null : time.iso(order, kind);
        if (iso == null && time != null && time.date() != null && time.date().lacksCentury()) {
            throw new IllegalArgumentException("has a year that could be in either century");
        } else if (iso == null && order != TimeText.Order.UNKNOWN) {
            throw new IllegalArgumentException("is not a date with the "
                    + (order == TimeText.Order.DAY_FIRST ? "day" : "month") + " first, as in its first rows");
        }
        return iso == null ? text : Utf8.of(iso);
    }

    private static Utf8 truth(Utf8 text) {
        String word = text.toString();
        boolean isYes = word.equalsIgnoreCase("yes") || word.equalsIgnoreCase("y");
        return isYes || word.equalsIgnoreCase("no") || word.equalsIgnoreCase("n") ? Utf8.of("" + isYes) : text;
    }

    /** Encodes this reading for the tasks of one job. */
    @SuppressWarnings("EnumOrdinal")
    public void write(ByteSink out) {
        ShapeCodec.writeCount(style.ordinal(), out);
        ShapeCodec.writeText(detail, out);
        ShapeCodec.writeText(doubt, out);
        ShapeCodec.writeNotes(notes, out);
    }

    /** Reverses {@link #write}. */
    @SuppressWarnings("EnumOrdinal")
    public static ValueReading read(ByteBuffer in) {
        return new ValueReading(
                Style.values()[ShapeCodec.readCount(in)],
                ShapeCodec.readText(in),
                ShapeCodec.readText(in),
                ShapeCodec.readNotes(in));
    }
}
