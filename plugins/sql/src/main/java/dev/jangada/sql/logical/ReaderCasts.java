package dev.jangada.sql.logical;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.table.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the casts that one DuckDB process may leave to its CSV reader, so that they see the text of a field. DuckDB's optimizer {@code
 * type_pushdown} does that in a block that only selects and casts the columns of a table, for each column whose uses are all the same
 * cast. DuckDB cannot export a plan that reads CSV, so we apply its rule ourselves. Owned by the thread of its database.
 *
 * @param castsInSubquery whether the user has written a cast in a subquery. The export may merge such a block into the enclosing one.
 */
record ReaderCasts(Columns columns, boolean castsInSubquery) {
    /** Returns the finder for the syntax tree of a user's query. */
    static ReaderCasts of(Columns columns, JsonNode written) {
        return new ReaderCasts(
                columns,
                Stream.of("subquery", "cte_map")
                        .flatMap(field -> written.findValues(field).stream())
                        .anyMatch(inner ->
                                !Syntax.find(inner, ReaderCasts::isCast).isEmpty()));
    }

    private static boolean isCast(JsonNode node) {
        return Syntax.is(node, "OPERATOR_CAST");
    }

    private static boolean isColumn(JsonNode node) {
        return Syntax.is(node, "COLUMN_REF");
    }

    private static boolean isCastOfColumn(JsonNode node) {
        return isCast(node) && node.at("/child/column_names").size() == 1;
    }

    /** Returns the input of a query block, with a note of its casts if it is a CSV table. */
    Block note(Block input, JsonNode select) throws IOException {
        if (!(input.plan() instanceof Plan.Read read) || read.table().kind() != Table.Kind.CSV) {
            return input;
        }
        Table table = read.table();
        JsonNode clauses = input.resolve(((ObjectNode) select).deepCopy().without(List.of("from_table", "cte_map")));
        List<JsonNode> items = Syntax.elements(clauses.path("select_list"));
        // A filter on directories only selects files.
        boolean filtersRows = columns.readBy(clauses.path("where_clause")).stream()
                .anyMatch(column -> !table.comesFromPath(name(read, column)));
        if (filtersRows || !(castsInSubquery || items.stream().allMatch(item -> isColumn(item) || isCast(item)))) {
            return input;
        }
        Map<Column, Set<String>> uses = new LinkedHashMap<>();
        for (JsonNode use : Syntax.find(clauses, node -> isColumn(node) || isCastOfColumn(node))) {
            for (Column column : columns.readBy(use)) {
                uses.computeIfAbsent(column, absent -> new HashSet<>())
                        .add(isCast(use) ? columns.print(use.path("type_expr")).sql() : "");
            }
        }
        List<Column> casts = new ArrayList<>();
        uses.forEach((column, types) -> {
            boolean isSelected = items.stream()
                    .anyMatch(
                            item -> isCastOfColumn(item) && columns.readBy(item).contains(column));
            if (types.size() == 1 && !types.contains("") && (castsInSubquery || isSelected)) {
                casts.add(new Column(name(read, column), types.iterator().next()));
            }
        });
        return new Block(columns, new Plan.Read(table, read.columns(), casts), input.scope());
    }

    private static String name(Plan.Read read, Column column) {
        return read.table().columns().get(read.columns().indexOf(column)).name();
    }
}
