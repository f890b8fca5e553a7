package dev.jangada.tables.describe;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.Markers;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.TimePattern;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the texts of one column into numbers, dates and times, truth values, markers of missing values and the rest.
 * For a column of CSV, {@link ReadingChoice} then decides what they mean. Programs write JSON and directories, so those
 * have one notation, and this class finds their type. Owned by one thread.
 */
public final class TextSurvey {
    /** A column in which this many texts are words, and most others too, is text whatever follows. */
    private static final int ENOUGH_WORDS = 200;

    /** The number of different words and markers that are kept. */
    static final int MAX_EXAMPLES = 3;

    private static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    final NumberSurvey numbers = new NumberSurvey();
    final NearValues nearValues = new NearValues();
    final TimeSurvey times;
    private final Source source;
    private final boolean proposes;
    private final Set<String> markers = new LinkedHashSet<>();
    private final Set<String> words = new LinkedHashSet<>();

    /** The directories 0 to 9, and then 00 to 09. */
    private final BitSet digits = new BitSet();

    private Shape.@Nullable Scalar recorded;
    private boolean isText;
    private long values;
    private long markedValues;
    private long booleans;
    private long uuids;

    /** Where the texts are. */
    public enum Source {
        CSV,
        JSON,
        DIRECTORY
    }

    /**
     * Creates a survey that prefers some patterns of dates and times to all other types.
     *
     * @param proposes whether the type is for a record class, which also has exact amounts and UUIDs
     */
    TextSurvey(Source source, boolean proposes, List<TimePattern> patterns) {
        this.source = source;
        this.proposes = proposes;
        this.times = new TimeSurvey(patterns);
    }

    /**
     * Adds a field of a CSV file.
     *
     * @param isWritten whether a job has written the file, in which NaN is a number
     */
    void addField(String field, boolean isMarkedAsText, boolean isWritten) {
        isText |= isMarkedAsText;
        String text = isText ? field : Markers.withoutPadding(field);
        if (isText) {
            values += isMarkedAsText || !field.isEmpty() ? 1 : 0;
        } else if (text.isEmpty()) {
            markedValues += field.isEmpty() ? 0 : 1;
        } else if (Markers.isMarker(text) && !(isWritten && DetectedValues.isNotFinite(text))) {
            markedValues++;
            keep(markers, text);
        } else {
            values++;
            times.testPatterns(text);
            if (!numbers.addPlain(text) && !addInOtherNotation(text)) {
                nearValues.add(text);
                addWord(text);
            }
        }
    }

    private boolean addInOtherNotation(String text) {
        return (hasDigit(text) && times.add(text)) || numbers.addOther(text);
    }

    private static boolean hasDigit(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= '0' && text.charAt(i) <= '9') {
                return true;
            }
        }
        return false;
    }

    private void addWord(String text) {
        booleans += DetectedValues.isBoolean(text) ? 1 : 0;
        uuids += proposes && uuids == values - 1 && UUID.matcher(text).matches() ? 1 : 0;
        keep(words, text);
        long others = values - numbers.count() - times.count() - times.withUnknownEnd() - nearValues.count();
        isText = others >= ENOUGH_WORDS
                && 2 * others > values
                && words.size() == MAX_EXAMPLES
                && Math.max(booleans, uuids) < values
                && times.given().isEmpty();
    }

    private static void keep(Set<String> examples, String text) {
        if (examples.size() < MAX_EXAMPLES) {
            examples.add(text);
        }
    }

    /** Adds the type that the writer of a directory has recorded. Different types leave only text. */
    void addRecorded(Shape.Scalar type) {
        recorded = recorded == null
                ? type
                : (Shape.Scalar) Shapes.merge(recorded, type).orElse(Shape.Scalar.of(Primitive.STRING));
    }

    /** Adds a single value of JSON, or the value of a directory. */
    void add(String given) {
        values++;
        String text = given;
        if (source == Source.DIRECTORY && given.matches("0?[0-9]")) {
            // Months, days and hours are padded so that they sort. A longer number with a leading zero is a code.
            text = given.substring(given.length() - 1);
            digits.set(Integer.parseInt(text) + (given.length() - 1) * 10);
        }
        if (!isText && !numbers.addPlain(text) && !times.addIso(text)) {
            addWord(text);
            isText = Math.max(booleans, uuids) < values;
        }
    }

    /** Adds the texts of another survey of JSON. */
    void addAll(TextSurvey other) {
        values += other.values;
        booleans += other.booleans;
        uuids += other.uuids;
        isText |= other.isText;
        numbers.addAll(other.numbers);
        times.addAll(other.times);
    }

    /**
     * Returns the type of the values of JSON or of directories, and describes doubts in {@code notes}. Texts that
     * {@code areStrings} in JSON stay strings or times.
     */
    public Shape.Scalar shape(boolean areStrings, String column, List<String> notes) {
        Optional<Shape.Scalar> type;
        if (recorded != null) {
            return recorded;
        } else if (numbers.count() == values && values > 0 && !areStrings) {
            // The directories version=1.1 and version=1.10 must stay apart, as must 9 and 09.
            type = numbers.type('.', proposes)
                    .filter(found -> source == Source.JSON
                            || (found.kind() == Primitive.LONG
                                    && !digits.get(0, 10).intersects(digits.get(10, 20))));
        } else if (times.count() == values && times.kinds().size() == 1 && !times.hasNanoseconds()) {
            type = times.kinds().keySet().stream().findFirst().map(Shape.Scalar::of);
        } else {
            type = kindOfWords()
                    .filter(kind -> !areStrings || kind != Primitive.BOOLEAN)
                    .map(Shape.Scalar::of);
        }
        type.ifPresent(found -> explain(found, column, notes));
        return type.orElse(Shape.Scalar.of(Primitive.STRING));
    }

    /** Describes what a component of a type cannot do. */
    public void explain(Shape.Scalar type, String column, List<String> notes) {
        if (type.kind() == Primitive.INSTANT && times.hasOffset()) {
            notes.add(TextValues.quote(column) + " is an Instant, which keeps the time but not its offset from UTC.");
        } else if (type.precision() > NumberSurvey.MAX_SQL_DIGITS) {
            notes.add(TextValues.quote(column)
                    + " needs more than the 38 digits of Spark and DuckDB. A double would round it.");
        }
    }

    /** Returns the kind of the values if all are truth values, or all are UUIDs. */
    Optional<Primitive> kindOfWords() {
        return Optional.of(booleans == values ? Primitive.BOOLEAN : Primitive.UUID)
                .filter(kind -> values > 0 && Math.max(booleans, uuids) == values);
    }

    /** Returns whether the name of a directory is a number such as 09. */
    boolean hasPaddedDigit() {
        return recorded == null && digits.length() > 10;
    }

    /** Returns whether the column is certain to be text. */
    boolean isText() {
        return isText;
    }

    /** Returns the first few texts that are no numbers, dates, times or markers. */
    List<String> words() {
        return List.copyOf(words);
    }

    /** Returns the first few texts that look like markers of missing values. */
    public List<String> markers() {
        return List.copyOf(markers);
    }

    /** Returns the number of texts, with or without the markers and the blank ones. */
    public long count(boolean withMarkers) {
        return values + (withMarkers ? markedValues : 0);
    }
}
