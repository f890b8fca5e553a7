package dev.jangada.tables.describe;

import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvSample;
import dev.jangada.tables.csv.Notation;
import dev.jangada.tables.model.Markers;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TimePattern;
import dev.jangada.tables.model.TimeText.Order;
import dev.jangada.tables.model.ValueReading;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sampled values of the columns of CSV files. Rows, record classes and {@code jangada schema} all get their
 * readings here. Owned by one thread.
 */
public final class CsvColumns {
    private final TableOptions options;
    private final boolean proposes;
    private final Map<String, TextSurvey> columns = new LinkedHashMap<>();

    /** The same values for the files with each separator alone, or nothing for a table of one file. */
    private final Map<Character, CsvColumns> bySeparator = new LinkedHashMap<>();

    private final boolean hasSeveralFiles;
    private @Nullable CsvColumns currentPart;
    private List<List<String>> currentNulls = List.of();
    private char separator;
    private boolean isWritten = true;
    private TextSurvey[] current = {};
    private @Nullable Habits habits;

    /** The type of a column, and how its text is read. A column with a doubt is text. */
    public record Choice(Shape.Scalar type, ValueReading reading) {}

    /**
     * What the table as a whole shows. One person or program has usually written all of its columns.
     *
     * @param shown the decimal separators that some column leaves no doubt about
     * @param order the order of dates that the user's patterns or all columns with only one order have
     * @param isWritten whether a job has written the files
     * @param isComplete whether the sample has all rows
     */
    record Habits(
            TableOptions options,
            boolean proposes,
            char fieldSeparator,
            Set<Character> shown,
            Order order,
            boolean isWritten,
            boolean isComplete) {

        Optional<Character> decimalSeparator() {
            return shown.stream().findFirst().filter(any -> shown.size() == 1);
        }

        boolean hasDecimalPoints() {
            return shown.contains('.');
        }

        Caller caller() {
            return proposes ? Caller.RECORD : options.typing().caller();
        }

        List<TimePattern> patterns() {
            return options.typing().patterns();
        }

        /** SQL and {@code Instant} have no place for the offset of a time. */
        boolean keepsOffsets() {
            return caller() != Caller.SQL && caller() != Caller.RECORD;
        }
    }

    CsvColumns(TableOptions options, boolean proposes, boolean hasSeveralFiles) {
        this.hasSeveralFiles = hasSeveralFiles;
        this.options = options;
        this.proposes = proposes;
    }

    /** Starts the rows of a file. */
    void startFile(CsvDialect dialect, CsvSample sample) {
        endFile();
        habits = null;
        List<String> names = sample.columns();
        separator = separator == 0 && !names.isEmpty() ? dialect.separator() : separator;
        isWritten &= names.isEmpty() || sample.isWritten();
        current = names.stream()
                .map(name -> columns.computeIfAbsent(name, this::newColumn))
                .toArray(TextSurvey[]::new);
        for (TextSurvey column : current) {
            column.times.startFile();
        }
        Notation notation = dialect.notation();
        currentNulls = names.stream()
                .map(name -> notation.columnNulls().getOrDefault(name, notation.nulls()))
                .toList();
        if (hasSeveralFiles) {
            CsvColumns part = bySeparator.computeIfAbsent(
                    dialect.separator(), absent -> new CsvColumns(options, proposes, false));
            part.startFile(dialect, sample);
            currentPart = part;
        }
    }

    private TextSurvey newColumn(String name) {
        Optional<TimePattern> own = options.csv().notation().patternOf(List.of(name));
        return new TextSurvey(
                TextSurvey.Source.CSV,
                proposes,
                own.map(List::of).orElse(options.typing().patterns()));
    }

    private void endFile() {
        for (TextSurvey column : current) {
            column.numbers.endFile();
        }
    }

    /** Adds the current row of a sample, which must be good. */
    void add(CsvSample sample) {
        habits = null;
        for (int i = 0; i < current.length; i++) {
            String text = sample.text(i);
            // With padding, a text of the option nulls is like a blank field: missing among numbers, but not in text.
            boolean isBlank = !text.isEmpty() && currentNulls.get(i).contains(Markers.withoutPadding(text));
            current[i].addField(isBlank ? " " : text, sample.isMarkedAsText(i), sample.isWritten());
        }
        if (currentPart != null) {
            currentPart.add(sample);
        }
    }

    /** Returns the separators of the files, or an empty string for a table of one file. */
    String separators() {
        return bySeparator.keySet().stream().map(String::valueOf).collect(Collectors.joining());
    }

    /** Returns the values of each column, by its name. */
    public Map<String, TextSurvey> all() {
        return Collections.unmodifiableMap(columns);
    }

    /**
     * Chooses the reading of a column.
     *
     * @param names the name of the column, and any others by which options may refer to it
     * @param declared its type, if the user has given one
     * @param isComplete whether the sample has all rows
     */
    public Choice choose(List<String> names, Optional<Shape.Scalar> declared, boolean isComplete) {
        List<ReadingChoice> parts = bySeparator.values().stream()
                .filter(part -> bySeparator.size() > 1 && part.columns.containsKey(names.get(0)))
                .map(part -> part.readingChoice(names, declared, isComplete))
                .toList();
        return readingChoice(names, declared, isComplete).choose(parts);
    }

    private ReadingChoice readingChoice(List<String> names, Optional<Shape.Scalar> declared, boolean isComplete) {
        if (habits == null || habits.isComplete() != isComplete) {
            endFile();
            habits = findHabits(isComplete);
        }
        String name = names.get(0);
        TextSurvey texts = columns.containsKey(name) ? columns.get(name) : newColumn(name);
        return new ReadingChoice(name, texts, habits, options.csv().notation().decimalSeparatorOf(names), declared);
    }

    /** Returns whether some column leaves no doubt about the decimal separator, and none contradicts it. */
    boolean showsDecimalSeparator() {
        return findHabits(false).decimalSeparator().isPresent();
    }

    private Habits findHabits(boolean isComplete) {
        Set<Character> shown = ofColumns(column -> column.numbers
                .shownSeparator()
                .filter(each -> column.numbers.count(each) == column.count(false) && !column.numbers.areCodes()));
        Set<Order> orders = options.typing().patterns().stream()
                .map(TimePattern::order)
                .filter(order -> order != Order.UNKNOWN)
                .collect(Collectors.toSet());
        if (orders.isEmpty()) {
            // Dates with points have the day first everywhere, so they say nothing about those with slashes.
            orders = ofColumns(column -> Optional.of(column.times.shownOrder())
                    .filter(order -> order != Order.UNKNOWN && column.times.count() == column.count(false))
                    .filter(order -> !column.times.onlyIn(order).matches("[0-9]+\\..*")));
        }
        Order order = orders.size() == 1 ? orders.iterator().next() : Order.UNKNOWN;
        return new Habits(options, proposes, separator, shown, order, isWritten && separator != 0, isComplete);
    }

    private <T> Set<T> ofColumns(Function<TextSurvey, Optional<T>> fact) {
        return columns.values().stream().map(fact).flatMap(Optional::stream).collect(Collectors.toSet());
    }
}
