package dev.jangada.sql.logical;

import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.SqlType;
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
 * Finds the casts that one DuckDB process may leave to its CSV reader, so that they see the text of a field. DuckDB's
 * optimizer {@code type_pushdown} does that in a block that only selects and casts the columns of a table, for each
 * column whose uses are all the same cast. DuckDB cannot export a plan that reads CSV, so we apply its rule ourselves.
 * Owned by the thread of its database.
 */
final class ReaderCasts {
    private final Columns columns;

    /** Whether the user has written a cast in a subquery. The export may merge such a block into the enclosing one. */
    private final boolean castsInSubquery;

    ReaderCasts(Columns columns, boolean castsInSubquery) {
        this.columns = columns;
        this.castsInSubquery = castsInSubquery;
    }

    /** Returns the finder for the syntax tree of a user's query. */
    static ReaderCasts of(Columns columns, SyntaxNode written) {
        return new ReaderCasts(
                columns,
                Stream.of(Part.SUBQUERY, Part.CTE_MAP)
                        .flatMap(part -> written.findAll(part).stream())
                        .anyMatch(inner -> inner.contains(ReaderCasts::isCast)));
    }

    private static boolean isCast(SyntaxNode node) {
        return node.is(NodeType.OPERATOR_CAST);
    }

    private static boolean isColumn(SyntaxNode node) {
        return node.is(NodeType.COLUMN_REF);
    }

    private static boolean isCastOfColumn(SyntaxNode node) {
        return isCast(node) && node.get(Part.CHILD).isPlainColumn();
    }

    /** Returns the input of a query block, with a note of its casts if it is a CSV table. */
    Block note(Block input, SyntaxNode select) throws IOException {
        if (!(input.plan() instanceof Plan.Read read) || read.table().kind() != Table.Kind.CSV) {
            return input;
        }
        Table table = read.table();
        SyntaxNode clauses = input.resolve(select.without(Part.FROM_TABLE, Part.CTE_MAP));
        List<SyntaxNode> items = clauses.get(Part.SELECT_LIST).children();
        // A filter on directories only selects files.
        boolean filtersRows = columns.readBy(clauses.get(Part.WHERE_CLAUSE)).stream()
                .anyMatch(column -> !table.comesFromPath(name(read, column)));
        if (filtersRows || !(castsInSubquery || items.stream().allMatch(item -> isColumn(item) || isCast(item)))) {
            return input;
        }
        Map<Column, Set<String>> uses = new LinkedHashMap<>();
        for (SyntaxNode use : clauses.find(node -> isColumn(node) || isCastOfColumn(node))) {
            for (Column column : columns.readBy(use)) {
                uses.computeIfAbsent(column, absent -> new HashSet<>())
                        .add(
                                isCast(use)
                                        ? columns.print(use.get(Part.TYPE_EXPR)).sql()
                                        : "");
            }
        }
        List<Column> casts = new ArrayList<>();
        uses.forEach((column, types) -> {
            boolean isSelected = items.stream()
                    .anyMatch(
                            item -> isCastOfColumn(item) && columns.readBy(item).contains(column));
            if (types.size() == 1 && !types.contains("") && (castsInSubquery || isSelected)) {
                casts.add(new Column(
                        name(read, column), new SqlType(types.iterator().next())));
            }
        });
        return new Block(columns, new Plan.Read(table, read.columns(), casts), input.scope());
    }

    private static String name(Plan.Read read, Column column) {
        return read.table().columns().get(read.columns().indexOf(column)).name();
    }
}
