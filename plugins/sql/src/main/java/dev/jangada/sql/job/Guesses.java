package dev.jangada.sql.job;

import dev.jangada.sql.duck.Column;
import dev.jangada.sql.logical.BoundQuery;
import dev.jangada.sql.table.Table;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the tables of a query leave open about the columns of its result. Immutable.
 *
 * @param keptTexts the columns of dates and times that the query has copied as text, to keep their spelling
 * @param doubts the message for each copied column that has several readings
 * @param lacksTypes whether a table has no rows that would show the types of its columns
 */
public record Guesses(List<String> keptTexts, Map<String, String> doubts, boolean lacksTypes) {
    public static final Guesses NONE = new Guesses(List.of(), Map.of(), false);

    static Guesses of(BoundQuery query) {
        Map<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        query.result().stream().map(Column::name).forEach(name -> names.put(name, name));
        Map<String, String> doubts = new TreeMap<>();
        for (Table table : query.tables()) {
            table.doubts().forEach((column, doubt) -> {
                if (names.containsKey(column) && table.texts().copied().contains(column)) {
                    doubts.put(names.get(column), doubt);
                }
            });
        }
        return new Guesses(
                query.tables().stream()
                        .flatMap(table -> table.texts().kept().stream())
                        .filter(names::containsKey)
                        .map(names::get)
                        .toList(),
                doubts,
                query.tables().stream().anyMatch(Table::lacksTypes));
    }
}
