package dev.jangada.sql.logical;

import dev.jangada.sql.duck.Column;
import dev.jangada.sql.table.Table;
import dev.jangada.sql.table.TableAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells which rows and structs a query uses whole, so that an additional field could change its answer. A struct is
 * identified by the names of its fields, so it need not be followed from one operator to the next. Immutable.
 */
public final class FieldUse {
    private final Set<List<String>> whole;
    private final Set<String> extracted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    // DuckDB has expanded each star in the plan, so these four come from the user's text.
    private final Set<String> named = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> excluded = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final boolean expands;
    private final CopiedColumns copied;

    FieldUse(Set<List<String>> whole, Set<String> extracted, SyntaxNode written) {
        this.whole = Set.copyOf(whole);
        this.extracted.addAll(extracted);
        named.addAll(written.allNames());
        excluded.addAll(written.allExcludedNames());
        expands = written.contains(node -> node.isStar() || selectsUnnest(node));
        copied = new CopiedColumns(written);
    }

    /** Returns whether a column that the query reads can only pass into the result. */
    public boolean onlyCopies(String column) {
        return copied.contains(column);
    }

    private static boolean selectsUnnest(SyntaxNode node) {
        return node.get(Part.SELECT_LIST).children().stream().anyMatch(item -> item.calls(Functions.UNNESTING));
    }

    /** Returns the {@link TableAccess#wholeStructs} for a scan of some columns of a table. */
    public List<List<String>> wholeStructs(Table table, Set<String> read) {
        List<String> row = table.stored().stream().map(Column::name).toList();
        List<List<String>> structs = new ArrayList<>(isExpanded(row, read) ? List.of(row) : List.of());
        table.stored().stream()
                .filter(column -> read.contains(column.name()))
                .flatMap(column -> column.type().structs().stream())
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
