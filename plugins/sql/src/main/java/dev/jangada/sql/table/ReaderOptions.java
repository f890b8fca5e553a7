package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.literal;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The named arguments of a call of DuckDB's reader. Immutable.
 *
 * @param values the value of each option, as SQL
 */
public record ReaderOptions(SortedMap<ReaderOption, String> values) {
    public static final ReaderOptions NONE = new ReaderOptions(new TreeMap<>());

    public ReaderOptions {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    boolean has(ReaderOption option) {
        return values.containsKey(option);
    }

    /** Returns the value of an option, as SQL. */
    Optional<String> value(ReaderOption option) {
        return Optional.ofNullable(values.get(option));
    }

    /** Returns whether an option is true. */
    boolean isOn(ReaderOption option) {
        return "true".equals(values.get(option));
    }

    /** Returns whether an option is present and has this text. */
    boolean hasText(ReaderOption option, String text) {
        return literal(text).equals(values.get(option));
    }

    /** Returns whether a CSV reader is told to start at the first line. */
    boolean skipsNoLines() {
        return "0".equals(values.get(ReaderOption.SKIP));
    }

    /** Returns these options with another value, which is SQL. */
    ReaderOptions with(ReaderOption option, String sql) {
        SortedMap<ReaderOption, String> changed = new TreeMap<>(values);
        changed.put(option, sql);
        return new ReaderOptions(changed);
    }

    ReaderOptions with(ReaderOption option, boolean isOn) {
        return with(option, String.valueOf(isOn));
    }

    ReaderOptions withText(ReaderOption option, String text) {
        return with(option, literal(text));
    }

    ReaderOptions without(ReaderOption option) {
        return withoutAll(option::equals);
    }

    ReaderOptions withoutAll(Predicate<ReaderOption> isRemoved) {
        SortedMap<ReaderOption, String> left = new TreeMap<>(values);
        left.keySet().removeIf(isRemoved);
        return new ReaderOptions(left);
    }

    /** Returns the arguments of a call. A comma precedes each. */
    String arguments() {
        return values.entrySet().stream()
                .map(option -> ", " + option.getKey().sql() + " = " + option.getValue())
                .collect(Collectors.joining());
    }
}
