package dev.jangada.sql.logical;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tells from the text of a query which columns can only pass into its result, through a star or as a plain item of its
 * select list. The type of such a column decides nothing. Immutable.
 */
public final class CopiedColumns {
    private final Map<String, Integer> otherUses = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> listed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final boolean hasStar;
    private final boolean usesUnnamedColumns;

    /** Examines the statements of a query and its macros. */
    CopiedColumns(SyntaxNode written) {
        written.allNames().forEach(name -> otherUses.merge(name, 1, Integer::sum));
        for (SyntaxNode item : written.firstStatement().get(Part.SELECT_LIST).children()) {
            if (item.is(NodeType.COLUMN_REF) && item.alias().isEmpty()) {
                List<String> names = item.allNames();
                listed.add(names.getLast());
                otherUses.merge(names.getLast(), -1, Integer::sum);
            }
        }
        hasStar = written.contains(SyntaxNode::isStar);
        usesUnnamedColumns = written.contains(SyntaxNode::usesUnnamedColumns) || usesWholeRows(written);
    }

    /** The name of a table, as a value, stands for all of its columns. */
    private static boolean usesWholeRows(SyntaxNode written) {
        Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        tables.addAll(written.allTableNames());
        written.find(node -> node.is(NodeType.BASE_TABLE) || node.is(NodeType.SUBQUERY))
                .forEach(table -> tables.add(table.alias()));
        return written.contains(node ->
                node.is(NodeType.COLUMN_REF) && tables.contains(node.allNames().getLast()));
    }

    /** Returns whether the query only copies a column, if it reads it at all. */
    public boolean contains(String column) {
        return !usesUnnamedColumns && otherUses.getOrDefault(column, 0) == 0 && (hasStar || listed.contains(column));
    }
}
