package dev.jangada.tables.model;

import com.fasterxml.jackson.core.io.NumberOutput;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rules for text whose type was detected. A survey chooses a type only if these rules accept all sampled values,
 * and readers apply them to every value. They are stricter than those of a declared type: 007 is no number, because it
 * may be a code.
 */
public final class DetectedValues {
    /** The {@linkplain Shape.Scalar#form form} of a column whose type was detected from its values. */
    public static final String DETECTED = "detected";

    /** The form of a CSV column that is text only because the sample has no value in it. */
    public static final String UNSEEN = "unseen";

    /** The form of a string that is an instant in ISO 8601 with its offset, which an {@code Instant} would lose. */
    public static final String WITH_OFFSET = "with offset";

    /** The start of the form of a string that has several readings. The message for a job that needs one follows. */
    public static final String IN_DOUBT = "in doubt: ";

    /** The name of the last field of a struct, if that field collects the JSON members that no other field has. */
    public static final String REST = "\0rest";

    /** A double holds any decimal number with this many digits. */
    private static final int DOUBLE_DIGITS = 15;

    private static final int MAX_NUMBER_LENGTH = 1_000;
    private static final int MAX_EXPONENT_DIGITS = 3;
    private static final Pattern NOT_FINITE = Pattern.compile("(?i)nan|-?inf(inity)?");
    private static final Pattern NANOSECONDS = Pattern.compile("\\.[0-9]{6}0{0,2}[1-9]");

    private DetectedValues() {}

    /**
     * How a number is written.
     *
     * @param wholeDigits the digits before the point, without a leading zero
     * @param scale the digits after the point
     */
    public record Numeral(int wholeDigits, int scale, boolean hasPoint, boolean hasExponent) {
        /** Returns whether a text that is written like this is a 64-bit integer. */
        public boolean isLong(String text) {
            return !hasPoint && !hasExponent && (wholeDigits < 19 || new BigInteger(text).bitLength() < Long.SIZE);
        }

        /** Returns whether the nearest double has all digits of a text that is written like this. */
        public boolean isDouble(String text) {
            if (!hasExponent && wholeDigits + scale <= DOUBLE_DIGITS) {
                return true;
            }
            double nearest = Double.parseDouble(text);
            BigDecimal number = new BigDecimal(text);
            return Double.isFinite(nearest)
                    && (number.compareTo(new BigDecimal(NumberOutput.toString(nearest, true))) == 0
                            // C and NumPy print more digits than are needed, as with %.17g.
                            || ((hasPoint || hasExponent)
                                    && new BigDecimal(nearest)
                                                    .round(new MathContext(number.precision()))
                                                    .compareTo(number)
                                            == 0));
        }
    }

    /** Returns how a number is written, or null if the text is none. A leading zero or a plus sign marks a code. */
    public static @Nullable Numeral numeral(String text) {
        int start = text.startsWith("-") ? 1 : 0;
        int point = afterDigits(text, start);
        boolean hasPoint = text.startsWith(".", point);
        int end = hasPoint ? afterDigits(text, point + 1) : point;
        int scale = hasPoint ? end - point - 1 : 0;
        boolean startsWithZero = text.startsWith("0", start);
        if (point - start + scale == 0 || (startsWithZero && point - start > 1) || text.length() > MAX_NUMBER_LENGTH) {
            return null;
        }
        boolean hasExponent = end < text.length();
        if (hasExponent) {
            int digits = end + (text.startsWith("-", end + 1) || text.startsWith("+", end + 1) ? 2 : 1);
            int count = text.length() - digits;
            if (Character.toLowerCase(text.charAt(end)) != 'e'
                    || count < 1
                    || count > MAX_EXPONENT_DIGITS
                    || afterDigits(text, digits) < text.length()) {
                return null;
            }
        }
        return new Numeral(startsWithZero ? 0 : point - start, scale, hasPoint, hasExponent);
    }

    private static int afterDigits(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        return at;
    }

    /** Returns whether a text is NaN or an infinity. */
    public static boolean isNotFinite(String text) {
        return text.length() <= "-infinity".length() && NOT_FINITE.matcher(text).matches();
    }

    /** Returns whether a text is true or false, in any case. */
    public static boolean isBoolean(String text) {
        return text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
    }

    /** Returns whether a survey could take a text for another type. It may also be true of other texts. */
    public static boolean mayHaveOtherType(String text) {
        String value = text.strip();
        return !value.isEmpty()
                && ("-+(.0123456789".indexOf(value.charAt(0)) >= 0
                        || Character.getType(value.charAt(0)) == Character.CURRENCY_SYMBOL
                        || isBoolean(value)
                        || isNotFinite(value));
    }

    /** Returns whether a time has more digits than Parquet, Avro, Python and DuckDB keep. */
    public static boolean hasNanoseconds(String text) {
        return text.indexOf('.') >= 0 && NANOSECONDS.matcher(text).find();
    }

    /** Returns whether the values of a shape follow the rules of this class. */
    public static boolean isGuess(Shape.Scalar shape) {
        return shape.form().equals(DETECTED) || shape.form().equals(UNSEEN);
    }

    /** Returns a parser that accepts only the texts for which a survey could have chosen a shape. */
    static Function<Utf8, Object> parser(Shape.Scalar shape, Function<Utf8, Object> declared) {
        if (shape.form().equals(UNSEEN)) {
            return text -> {
                // As text, 9.5 would be greater than 100.25.
                String value = Markers.withoutPadding(TextValues.string(text));
                require(
                        NumberText.of(value) == null && TimeText.of(value) == null,
                        "is empty in the sample, so it was taken for text, but has a number or a date");
                return declared.apply(text);
            };
        } else if (shape.kind() == Primitive.STRING) {
            return declared;
        }
        return text -> {
            Object number = isShortNumber(text)
                    ? TextValues.plainNumber(shape.kind(), text.bytes(), text.offset(), text.length())
                    : null;
            return number != null && shape.kind() != Primitive.DECIMAL
                    ? number
                    : parse(shape, TextValues.string(text).strip(), declared);
        };
    }

    /** Returns whether a text is too short to lose a digit, and starts as no code does. */
    private static boolean isShortNumber(Utf8 text) {
        if (text.isEmpty() || text.length() > DOUBLE_DIGITS) {
            return false;
        }
        byte first = text.byteAt(0);
        boolean isPlain =
                (first > '0' && first <= '9') || (first == '0' && (text.length() == 1 || text.byteAt(1) == '.'));
        for (int i = 1; isPlain && i < text.length(); i++) {
            isPlain = text.byteAt(i) <= '9'; // An exponent could overflow.
        }
        return isPlain;
    }

    private static Object parse(Shape.Scalar shape, String text, Function<Utf8, Object> declared) {
        Numeral numeral = Conversions.isNumber(shape.kind()) ? numeral(text) : null;
        switch (shape.kind()) {
            case LONG ->
                require(numeral != null && numeral.isLong(text), "was detected as long, but has another value");
            case DOUBLE -> {
                if (numeral == null && isNotFinite(text)) {
                    return text.equalsIgnoreCase("nan")
                            ? Double.NaN
                            : text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
                }
                require(numeral != null && numeral.isDouble(text), "was detected as double, but has another value");
                return Double.parseDouble(text);
            }
            case DECIMAL -> {
                require(numeral != null, "was detected as decimal, but has another value");
                return Conversions.toDeclaredScale(new BigDecimal(text), shape);
            }
            case BOOLEAN -> {
                require(isBoolean(text), "was detected as boolean, but has another value");
                return text.equalsIgnoreCase("true");
            }
            default -> require(!hasNanoseconds(text), "has nanoseconds, which the sample had not");
        }
        return declared.apply(Utf8.of(text));
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
