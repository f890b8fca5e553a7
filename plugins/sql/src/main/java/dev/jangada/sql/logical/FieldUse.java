package dev.jangada.sql.logical;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.table.Table;
import dev.jangada.sql.table.TableAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells which rows and structs a query uses whole, so that an additional field could change its answer. A struct is identified by the
 * names of its fields, so it need not be followed from one operator to the next. Immutable.
 */
public final class FieldUse {
    private final Set<List<String>> whole;
    private final Set<String> extracted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    // DuckDB has expanded each star in the plan, so these three come from the user's text.
    private final Set<String> named = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> excluded = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final boolean expands;

    FieldUse(Set<List<String>> whole, Set<String> extracted, JsonNode written) {
        this.whole = Set.copyOf(whole);
        this.extracted.addAll(extracted);
        for (String list : List.of("column_names", "using_columns")) {
            written.findValues(list).forEach(names -> names.forEach(name -> named.add(name.asText())));
        }
        named.addAll(written.findValuesAsText("text")); // In list[1].field, the name is a constant.
        written.findValues("exclude_list").forEach(names -> names.forEach(name -> excluded.add(name.asText())));
        written.findValues("qualified_exclude_list")
                .forEach(names -> excluded.addAll(names.findValuesAsText("column")));
        expands = written.findValuesAsText("class").contains("STAR")
                || !Syntax.find(written, FieldUse::selectsUnnest).isEmpty();
    }

    private static boolean selectsUnnest(JsonNode node) {
        return Syntax.elements(node.path("select_list")).stream()
                .anyMatch(item -> Syntax.function(item).matches("unnest|unlist"));
    }

    /** Returns the {@link TableAccess#wholeStructs} for a scan of some columns of a table. */
    public List<List<String>> wholeStructs(Table table, Set<String> read) {
        List<String> row = table.stored().stream().map(Column::name).toList();
        List<List<String>> structs = new ArrayList<>(isExpanded(row, read) ? List.of(row) : List.of());
        table.stored().stream()
                .filter(column -> read.contains(column.name()))
                .flatMap(column -> SqlType.of(column).structs().stream())
                .filter(fields -> whole.contains(fields) || isExpanded(fields, extracted))
                .forEach(structs::add);
        return structs;
    }

    /** Returns whether the query uses all fields, and may have asked for them in another way than by their names. */
    private boolean isExpanded(List<String> fields, Set<String> used) {
        return fields.stream().allMatch(field -> used.contains(field) || excluded.contains(field))
                && (expands || !named.containsAll(fields));
    }
}
