package dev.jangada.tables.csv;

import dev.jangada.common.InputNote;
import dev.jangada.tables.model.TimePattern;
import dev.jangada.tables.model.ValueReading;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How the values of a CSV file are written. The key of a map is the name of a column or of a component.
 *
 * @param hasBase64 whether the user has declared that bytes are in Base64
 * @param nulls the texts that stand for a missing value
 * @param columnNulls the texts that do so in single columns instead
 * @param patterns the patterns of dates and times that are not in ISO 8601
 * @param decimalSeparators the decimal separators that the user has given; the key {@link #ALL} stands for all columns
 * @param readings what a survey has decided, by the names in the files
 */
public record Notation(
        boolean hasBase64,
        List<String> nulls,
        Map<String, List<String>> columnNulls,
        Map<String, TimePattern> patterns,
        Map<String, Character> decimalSeparators,
        Map<String, ValueReading> readings) {

    /** No column has this name, because one without a name is named by its position. */
    static final String ALL = "";

    static final Notation DEFAULT = new Notation(false, List.of(), Map.of(), Map.of(), Map.of(), Map.of());

    public Notation withBase64() {
        return new Notation(true, nulls, columnNulls, patterns, decimalSeparators, readings);
    }

    public Notation withNulls(List<String> texts) {
        return new Notation(hasBase64, List.copyOf(texts), columnNulls, patterns, decimalSeparators, readings);
    }

    public Notation withNullsIn(String column, List<String> texts) {
        return new Notation(
                hasBase64, nulls, plus(columnNulls, column, List.copyOf(texts)), patterns, decimalSeparators, readings);
    }

    public Notation withPattern(String column, TimePattern pattern) {
        return new Notation(
                hasBase64, nulls, columnNulls, plus(patterns, column, pattern), decimalSeparators, readings);
    }

    /** Returns this notation with the decimal separator of some columns, or with none, of all. */
    public Notation withDecimalSeparator(char separator, List<String> columns) {
        Map<String, Character> all = decimalSeparators;
        for (String column : columns.isEmpty() ? List.of(ALL) : columns) {
            all = plus(all, column, separator);
        }
        return new Notation(hasBase64, nulls, columnNulls, patterns, all, readings);
    }

    public Notation withReadings(Map<String, ValueReading> others) {
        return new Notation(hasBase64, nulls, columnNulls, patterns, decimalSeparators, others);
    }

    /** Returns this notation without the options for some columns. */
    public Notation without(Set<String> columns) {
        Map<String, List<String>> ownNulls = new LinkedHashMap<>(columnNulls);
        Map<String, TimePattern> ownPatterns = new LinkedHashMap<>(patterns);
        ownNulls.keySet().removeAll(columns);
        ownPatterns.keySet().removeAll(columns);
        return new Notation(hasBase64, nulls, ownNulls, ownPatterns, decimalSeparators, readings);
    }

    private static <V> Map<String, V> plus(Map<String, V> map, String key, V value) {
        Map<String, V> more = new LinkedHashMap<>(map);
        more.put(key, value);
        return Collections.unmodifiableMap(more);
    }

    /** Returns the texts that stand for a missing value in the column with these names. */
    List<String> nullsOf(List<String> names) {
        return names.stream()
                .map(columnNulls::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(nulls);
    }

    /** Returns whether a text stands for a missing value in a column. */
    boolean isNull(String column, String text) {
        return columnNulls.getOrDefault(column, nulls).contains(text);
    }

    /** Returns whether the common markers are missing values in a column, which they are unless it has its own. */
    boolean readsMarkers(List<String> names) {
        return names.stream().noneMatch(columnNulls::containsKey);
    }

    /** Returns the decimal separator that the user has given for the column with these names. */
    public Optional<Character> decimalSeparatorOf(List<String> names) {
        return Stream.concat(names.stream(), Stream.of(ALL))
                .map(decimalSeparators::get)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Returns how to read a column. The first name is that in the file. */
    ValueReading readingOf(List<String> names) {
        ValueReading found = readings.getOrDefault(names.get(0), ValueReading.PLAIN);
        List<InputNote> markers = found.notes().stream()
                .filter(note -> note.kind() == InputNote.Kind.MISSING_VALUE)
                .toList();
        return patternOf(names)
                .map(pattern -> new ValueReading(ValueReading.Style.PATTERN, pattern.toString(), "", markers))
                .orElse(found);
    }

    public Optional<TimePattern> patternOf(List<String> names) {
        return names.stream().map(patterns::get).filter(Objects::nonNull).findFirst();
    }
}
