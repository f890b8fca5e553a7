package dev.jangada.tables.csv;

import dev.jangada.tables.model.TimePattern;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * How the values of a CSV file are written. The key of a map is the name of a column or of a component.
 *
 * @param hasBase64 whether the user has declared that bytes are in Base64
 * @param nulls the texts that stand for a missing value
 * @param columnNulls the texts that do so in single columns instead
 * @param patterns the patterns of dates and times that are not in ISO 8601
 * @param decimalCommas the columns whose numbers have a decimal comma, if there are any; an empty list stands for all
 */
public record Notation(
        boolean hasBase64,
        List<String> nulls,
        Map<String, List<String>> columnNulls,
        Map<String, TimePattern> patterns,
        Optional<List<String>> decimalCommas) {

    static final Notation DEFAULT = new Notation(false, List.of(), Map.of(), Map.of(), Optional.empty());

    public Notation withBase64() {
        return new Notation(true, nulls, columnNulls, patterns, decimalCommas);
    }

    public Notation withNulls(List<String> texts) {
        return new Notation(hasBase64, List.copyOf(texts), columnNulls, patterns, decimalCommas);
    }

    public Notation withNullsIn(String column, List<String> texts) {
        return new Notation(hasBase64, nulls, plus(columnNulls, column, List.copyOf(texts)), patterns, decimalCommas);
    }

    public Notation withPattern(String column, TimePattern pattern) {
        return new Notation(hasBase64, nulls, columnNulls, plus(patterns, column, pattern), decimalCommas);
    }

    public Notation withDecimalCommas(List<String> columns) {
        return new Notation(hasBase64, nulls, columnNulls, patterns, Optional.of(List.copyOf(columns)));
    }

    /** Returns this notation without the options for some columns. */
    public Notation without(Set<String> columns) {
        Map<String, List<String>> ownNulls = new LinkedHashMap<>(columnNulls);
        Map<String, TimePattern> ownPatterns = new LinkedHashMap<>(patterns);
        ownNulls.keySet().removeAll(columns);
        ownPatterns.keySet().removeAll(columns);
        return new Notation(hasBase64, nulls, ownNulls, ownPatterns, decimalCommas);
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

    public boolean hasDecimalComma(List<String> names) {
        return decimalCommas
                .filter(columns -> columns.isEmpty() || !Collections.disjoint(columns, names))
                .isPresent();
    }

    public Optional<TimePattern> patternOf(List<String> names) {
        return names.stream().map(patterns::get).filter(Objects::nonNull).findFirst();
    }
}
