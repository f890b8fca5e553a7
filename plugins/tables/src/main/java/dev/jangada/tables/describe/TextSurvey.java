package dev.jangada.tables.describe;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.DetectedValues;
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

/**
 * Finds the most specific type that holds all texts of one column without loss. A survey that proposes a record class
 * also considers what a user must confirm: markers of missing values, decimal commas, exact amounts and UUIDs. Owned by
 * one thread.
 */
public final class TextSurvey {

    /** Amounts of money have at most this many digits after the point. Measurements have more, or an exponent. */
    private static final int AMOUNT_SCALE = 4;

    /** The precisions that fit into a long, that Spark and DuckDB support, and that we support. */
    private static final List<Integer> PRECISIONS = List.of(18, 38, 500);

    /** A number such as 12E3 may be a code. Programs write an exponent with a sign, or after a fraction. */
    private static final Pattern CODE = Pattern.compile("[0-9]++([eE][0-9]++)?");

    /** A number whose comma or point may also separate thousands. */
    private static final Pattern GROUPED = Pattern.compile("-?[1-9][0-9]{0,2}[.,][0-9]{3}");

    private static final Pattern DECIMAL_COMMA = Pattern.compile("[^,]*+,[0-9][^,]*+");
    private static final Pattern YEAR = Pattern.compile("^[0-9]{4}[-/.]|^.{3,14}[-/. ][0-9]{4}\\b");

    private static final List<Candidate> STANDARD = Stream.of(
                    Primitive.BOOLEAN,
                    Primitive.DATE,
                    Primitive.TIME,
                    Primitive.DATE_TIME,
                    Primitive.INSTANT,
                    Primitive.UUID)
            .map(kind -> new Candidate(kind, null))
            .toList();

    /** Its own class, so that a table without dates does not wait for the patterns. */
    private static final class CommonPatterns {
        /** A year with two digits has no pattern here, because its century would be a guess. */
        static final List<Candidate> ALL = Stream.of(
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

        private CommonPatterns() {}
    }

    private final Source source;
    private final boolean proposes;
    private final List<Candidate> possible = new ArrayList<>();
    private final List<TimePattern> patterns;
    private Shape.@Nullable Scalar recorded;
    private boolean isText;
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
    public enum Source {
        CSV,
        JSON,
        DIRECTORY
    }

    private record Candidate(Primitive kind, @Nullable TimePattern pattern) {

        boolean fits(String text) {
            if (kind == Primitive.BOOLEAN) {
                return DetectedValues.isBoolean(text);
            }
            try {
                Object value = pattern != null
                        ? pattern.parse(text, kind, Optional.empty())
                        : TextValues.parser(Shape.Scalar.of(kind), Optional.empty())
                                .apply(Utf8.of(text));
                return kind == Primitive.UUID ? value.toString().equals(text) : !DetectedValues.hasNanoseconds(text);
            } catch (IllegalArgumentException e) {
                return false;
            }
        }
    }

    /** Creates a survey that prefers some patterns of dates and times to all other types. */
    TextSurvey(Source source, boolean proposes, List<TimePattern> patterns) {
        this.source = source;
        this.proposes = proposes;
        this.patterns = patterns;
    }

    /** Adds a field of a CSV file. */
    void addField(String text, boolean isMarkedAsText, boolean hasDecimalComma) {
        if (isMarkedAsText) {
            values++;
            isText = true;
            isNumber = false;
        } else if (!text.isEmpty()) {
            // Beside a decimal comma, a point groups digits.
            isNumber &= !(hasDecimalComma && text.contains("."));
            add(hasDecimalComma && isNumber && DECIMAL_COMMA.matcher(text).matches() ? text.replace(',', '.') : text);
        }
    }

    /** Adds the type that the writer of a directory has recorded. Different types leave only text. */
    void addRecorded(Shape.Scalar type) {
        recorded = recorded == null
                ? type
                : (Shape.Scalar) Shapes.merge(recorded, type).orElse(Shape.Scalar.of(Primitive.STRING));
    }

    void add(String field) {
        String text = source == Source.CSV ? field.strip() : field;
        if (proposes
                && source == Source.CSV
                && TextValues.NULL_MARKERS.contains(field)
                && !field.equalsIgnoreCase("nan")) {
            markers.add(field);
            markedValues++;
        } else if (values++ == 0 || !text.equals(previous)) {
            previous = text;
            isNumber = isNumber && addNumber(proposes ? withPoint(text) : text) && !(hasComma && hasPoint);
            isNumber &= !proposes || text.equals(field); // The fields of a record are not stripped.
            if (values == 1) {
                addCandidates(text);
            }
            possible.removeIf(candidate -> !candidate.fits(candidate.pattern == null && !proposes ? text : field));
            hasOffset |= !possible.isEmpty() && !text.endsWith("Z") && !text.endsWith("+00:00");
        }
    }

    private void addCandidates(String first) {
        for (TimePattern pattern : patterns) {
            Stream.of(Primitive.DATE, Primitive.TIME, Primitive.DATE_TIME, Primitive.INSTANT)
                    .forEach(kind -> possible.add(new Candidate(kind, pattern)));
        }
        STANDARD.stream()
                .filter(each -> proposes || each.kind != Primitive.UUID)
                .forEach(possible::add);
        if (source == Source.CSV
                && !isNumber
                && YEAR.matcher(first).find()
                && (proposes || STANDARD.stream().noneMatch(each -> each.fits(first)))) {
            possible.addAll(CommonPatterns.ALL);
        }
    }

    /** Adds the texts of another survey of JSON. */
    void addAll(TextSurvey other) {
        if (values == 0) {
            possible.addAll(other.possible);
        } else if (other.values > 0) {
            possible.retainAll(other.possible);
        }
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
    public boolean hasSeparator(char separator) {
        return isNumber && (separator == ',' ? hasComma : hasPoint);
    }

    /** Returns whether each comma or point could also separate thousands, as in 1,234. */
    public boolean mayBeGrouped() {
        return mayBeGrouped;
    }

    /** Rules out that the texts are numbers. */
    public void excludeNumbers() {
        isNumber = false;
    }

    private boolean addNumber(String text) {
        DetectedValues.Numeral numeral = DetectedValues.numeral(text);
        if (numeral == null) {
            isLong = false;
            isFinite = false;
            return DetectedValues.isNotFinite(text);
        }
        mayBeCodes = mayBeCodes
                && source != Source.JSON
                && (numeral.hasExponent()
                        ? CODE.matcher(text).matches()
                        : !numeral.hasPoint() && !text.startsWith("-"));
        hasExponent |= numeral.hasExponent();
        isLong = isLong && numeral.isLong(text);
        isDouble = isDouble && numeral.isDouble(text);
        BigDecimal scaled = numeral.hasExponent() ? new BigDecimal(text) : null;
        wholeDigits =
                Math.max(wholeDigits, scaled == null ? numeral.wholeDigits() : scaled.precision() - scaled.scale());
        scale = Math.max(scale, scaled == null ? numeral.scale() : scaled.scale());
        return true;
    }

    /**
     * Returns the type, and describes doubts in {@code notes}. Texts that {@code areStrings} in JSON stay strings or
     * times.
     */
    public Shape.Scalar shape(boolean areStrings, String column, List<String> notes) {
        if (recorded != null || isText) {
            return recorded != null ? recorded : Shape.Scalar.of(Primitive.STRING);
        } else if (!possible.isEmpty()
                && possible.get(0).pattern != null
                && patterns.contains(possible.get(0).pattern)) {
            return Shape.Scalar.of(possible.get(0).kind);
        }
        String name = TextValues.quote(column);
        int digits = wholeDigits + scale;
        if (isNumber && hasExponent && mayBeCodes) {
            notes.add(name + " is a String, because values such as 12E3 may be codes. If they are numbers, change the"
                    + " type to double.");
        } else if (values > 0 && isNumber && !areStrings && (isLong || source != Source.DIRECTORY)) {
            // The directories version=1.1 and version=1.10 must stay apart, so only whole numbers are detected there.
            if (isLong || (isDouble && (!proposes || !isFinite || hasExponent || scale > AMOUNT_SCALE))) {
                return Shape.Scalar.of(isLong ? Primitive.LONG : Primitive.DOUBLE);
            } else if (isFinite && digits <= PRECISIONS.get(proposes ? 2 : 1)) {
                // Three spare digits leave room for larger values in other files.
                int precision = proposes && digits + 3 <= PRECISIONS.get(0)
                        ? PRECISIONS.get(0)
                        : Math.max(digits, PRECISIONS.get(1));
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
    public Optional<TimePattern> pattern() {
        return chosen().map(Candidate::pattern);
    }

    /** Returns the pattern with which the texts are values of a kind, if they need one and it is certain. */
    Optional<TimePattern> patternOf(Primitive kind) {
        Optional<Candidate> first =
                possible.stream().filter(each -> each.kind == kind).findFirst();
        return first.map(Candidate::pattern)
                .filter(pattern -> patterns.contains(pattern) || chosen().equals(first))
                .or(() -> values == 0 && TimePattern.KINDS.contains(kind)
                        ? patterns.stream().findFirst()
                        : Optional.empty());
    }

    /** Returns the texts that look like markers of missing values. */
    public List<String> markers() {
        return List.copyOf(markers);
    }

    /** Returns the number of texts, with or without the {@link #markers}. */
    public long count(boolean withMarkers) {
        return values + (withMarkers ? markedValues : 0);
    }
}
