package dev.jangada.tables.inspect;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.TimePattern;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the most specific type that holds all texts of one column without loss. Owned by one thread. */
final class TextSurvey {

    /** Amounts of money have at most this many digits after the point. Measurements have more, or an exponent. */
    private static final int AMOUNT_SCALE = 4;

    /** The precisions that fit into a long, that Spark and DuckDB support, and that we support. */
    private static final List<Integer> PRECISIONS = List.of(18, 38, 500);

    /** A code such as 007 or +55 would lose characters as a number. */
    private static final Pattern NUMBER =
            Pattern.compile("-?(0|[1-9][0-9]*+|(?=\\.[0-9]))(\\.[0-9]*+)?([eE][-+]?[0-9]{1,3})?");

    /** A number such as 12E3 may be a code. Programs write an exponent with a sign, or after a fraction. */
    private static final Pattern CODE = Pattern.compile("[0-9]++([eE][0-9]++)?");

    /** A number whose comma or point may also separate thousands. */
    private static final Pattern GROUPED = Pattern.compile("-?[1-9][0-9]{0,2}[.,][0-9]{3}");

    private static final Pattern DECIMAL_COMMA = Pattern.compile("[^,]*+,[0-9][^,]*+");
    private static final Pattern NOT_FINITE = Pattern.compile("(?i)nan|-?inf(inity)?");
    private static final Pattern NANOSECONDS = Pattern.compile("\\.[0-9]{6}0{0,2}[1-9]");

    private static final List<Candidate> STANDARD = Stream.of(
                    Primitive.BOOLEAN,
                    Primitive.DATE,
                    Primitive.TIME,
                    Primitive.DATE_TIME,
                    Primitive.INSTANT,
                    Primitive.UUID)
            .map(kind -> new Candidate(kind, null))
            .toList();

    /** A year with two digits has no pattern here, because its century would be a guess. */
    private static final List<Candidate> PATTERNS = Stream.of(
                    "yyyy-M-d",
                    "yyyy/M/d",
                    "yyyy.M.d",
                    "M/d/yyyy",
                    "d/M/yyyy",
                    "M-d-yyyy",
                    "d-M-yyyy",
                    "d.M.yyyy",
                    "d-MMM-yyyy",
                    "d MMM yyyy",
                    "MMM d, yyyy",
                    "d MMMM yyyy",
                    "MMMM d, yyyy")
            .flatMap(date -> Stream.of("", " H:mm[:ss]", " h:mm[:ss] a")
                    .map(time -> new Candidate(
                            time.isEmpty() ? Primitive.DATE : Primitive.DATE_TIME, new TimePattern(date + time))))
            .toList();

    private final Source source;
    private final List<Candidate> possible = new ArrayList<>(STANDARD);
    private final Set<String> markers = new TreeSet<>();
    private long values;
    private long markedValues;
    private String previous = "";
    private boolean isNumber = true;
    private boolean isLong = true;
    private boolean isDouble = true;
    private boolean isFinite = true;
    private boolean hasExponent;
    private boolean mayBeCodes = true;
    private boolean mayBeGrouped = true;
    private boolean hasComma;
    private boolean hasPoint;
    private boolean hasOffset;
    private int wholeDigits;
    private int scale;

    /** Where the texts are. Only CSV files can have patterns, decimal commas and markers of missing values. */
    enum Source {
        CSV,
        JSON,
        DIRECTORY
    }

    private record Candidate(Primitive kind, @Nullable TimePattern pattern) {

        boolean fits(String text) {
            try {
                Object value = pattern != null
                        ? pattern.parse(text, kind, Optional.empty())
                        : TextValues.parser(Shape.Scalar.of(kind), Optional.empty())
                                .apply(Utf8.of(text));
                return switch (kind) {
                    case BOOLEAN -> text.length() > 1;
                    case UUID -> value.toString().equals(text);
                    default -> !NANOSECONDS.matcher(text).find(); // Parquet and Avro store microseconds.
                };
            } catch (IllegalArgumentException e) {
                return false;
            }
        }
    }

    TextSurvey(Source source) {
        this.source = source;
        possible.addAll(source == Source.CSV ? PATTERNS : List.of());
    }

    void add(String text) {
        if (source == Source.CSV && TextValues.NULL_MARKERS.contains(text) && !text.equalsIgnoreCase("nan")) {
            markers.add(text);
            markedValues++;
        } else if (values++ == 0 || !text.equals(previous)) {
            previous = text;
            isNumber = isNumber && addNumber(withPoint(text)) && !(hasComma && hasPoint);
            possible.removeIf(candidate -> !candidate.fits(text));
            hasOffset |= !possible.isEmpty() && !text.endsWith("Z") && !text.endsWith("+00:00");
        }
    }

    /** Adds the texts of another survey of JSON. */
    void addAll(TextSurvey other) {
        possible.retainAll(other.possible);
        values += other.values;
        isNumber &= other.isNumber;
        isLong &= other.isLong;
        isDouble &= other.isDouble;
        isFinite &= other.isFinite;
        hasExponent |= other.hasExponent;
        hasOffset |= other.hasOffset;
        wholeDigits = Math.max(wholeDigits, other.wholeDigits);
        scale = Math.max(scale, other.scale);
    }

    /** Notes the decimal separator of a text, and returns the text with a point in its place. */
    private String withPoint(String text) {
        boolean isComma = source == Source.CSV
                && text.contains(",")
                && DECIMAL_COMMA.matcher(text).matches();
        boolean isPoint = text.contains(".");
        hasComma |= isComma;
        hasPoint |= isPoint;
        mayBeGrouped =
                mayBeGrouped && (!(isComma || isPoint) || GROUPED.matcher(text).matches());
        return isComma ? text.replace(',', '.') : text;
    }

    /** Returns whether the texts are numbers, of which some have this decimal separator. */
    boolean hasSeparator(char separator) {
        return isNumber && (separator == ',' ? hasComma : hasPoint);
    }

    /** Returns whether each comma or point could also separate thousands, as in 1,234. */
    boolean mayBeGrouped() {
        return mayBeGrouped;
    }

    /** Rules out that the texts are numbers. */
    void excludeNumbers() {
        isNumber = false;
    }

    private boolean addNumber(String text) {
        mayBeCodes = mayBeCodes && source != Source.JSON && CODE.matcher(text).matches();
        if (text.length() > 1_000 || !NUMBER.matcher(text).matches()) {
            isLong = false;
            isFinite = false;
            return NOT_FINITE.matcher(text).matches() && new Candidate(Primitive.DOUBLE, null).fits(text);
        }
        BigDecimal number = new BigDecimal(text);
        hasExponent |= text.contains("e") || text.contains("E");
        isLong = isLong
                && !hasExponent
                && !text.contains(".")
                && number.toBigInteger().bitLength() < Long.SIZE;
        wholeDigits = Math.max(wholeDigits, number.precision() - number.scale());
        scale = Math.max(scale, number.scale());
        try {
            if (isDouble && (number.precision() > 15 || hasExponent || text.length() > 100)) {
                Object nearest = Conversions.number(number, Primitive.DOUBLE);
                isDouble = number.compareTo((BigDecimal) Conversions.number(nearest, Primitive.DECIMAL)) == 0;
            }
        } catch (IllegalArgumentException e) {
            isDouble = false;
        }
        return true;
    }

    /**
     * Returns the type, and describes doubts in {@code notes}. Texts that {@code areStrings} in JSON stay strings or
     * times.
     */
    Shape.Scalar shape(boolean areStrings, String column, List<String> notes) {
        String name = TextValues.quote(column);
        int digits = wholeDigits + scale;
        if (isNumber && hasExponent && mayBeCodes) {
            notes.add(name + " is a String, because values such as 12E3 may be codes. If they are numbers, change the"
                    + " type to double.");
        } else if (values > 0 && isNumber && !areStrings) {
            if (isLong || (isDouble && (!isFinite || hasExponent || scale > AMOUNT_SCALE))) {
                return Shape.Scalar.of(isLong ? Primitive.LONG : Primitive.DOUBLE);
            } else if (isFinite && digits <= PRECISIONS.get(2)) {
                // Three spare digits leave room for larger values in other files.
                int precision =
                        digits + 3 <= PRECISIONS.get(0) ? PRECISIONS.get(0) : Math.max(digits, PRECISIONS.get(1));
                if (precision > PRECISIONS.get(1)) {
                    notes.add(name + " needs more than the 38 digits of Spark and DuckDB. A double would round it.");
                }
                return new Shape.Scalar(Primitive.DECIMAL, Map.of(), precision, scale);
            }
        }
        Optional<Candidate> found = chosen().filter(candidate -> !areStrings || candidate.kind != Primitive.BOOLEAN);
        if (found.isEmpty() && values > 0 && possible.size() > 1) {
            notes.add(name + " is a String, because its dates may be " + possible.get(0).pattern + " or "
                    + possible.get(1).pattern + ". Choose one with pattern(...), and change the type.");
        } else if (hasOffset && found.isPresent() && found.get().kind == Primitive.INSTANT) {
            notes.add(name + " is an Instant, which keeps the time but not its offset from UTC.");
        }
        return Shape.Scalar.of(found.map(Candidate::kind).orElse(Primitive.STRING));
    }

    /** Returns the first candidate, unless the day and the month could be swapped. */
    private Optional<Candidate> chosen() {
        Predicate<String> startsPattern = start ->
                possible.stream().anyMatch(each -> String.valueOf(each.pattern).matches(start + "[/-].*"));
        boolean isAmbiguous = startsPattern.test("M") && startsPattern.test("d");
        return values == 0 || isAmbiguous ? Optional.empty() : possible.stream().findFirst();
    }

    /** Returns the pattern that the type needs. */
    Optional<TimePattern> pattern() {
        return chosen().map(Candidate::pattern);
    }

    /** Returns the texts that look like markers of missing values. */
    List<String> markers() {
        return List.copyOf(markers);
    }

    /** Returns the number of texts, with or without the {@link #markers}. */
    long count(boolean withMarkers) {
        return values + (withMarkers ? markedValues : 0);
    }
}
