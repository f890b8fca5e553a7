package dev.jangada.sql.table;

import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.SqlType;
import java.util.List;
import java.util.Map;

/**
 * What a fragment needs of a table. The conditions and the limit only avoid copying; the fragment applies them again.
 *
 * @param columns the fragment's columns, by their names in the table
 * @param pathFilters conditions on the columns that come from paths
 * @param maxRows the number of rows after which a task may stop
 * @param wholeStructs the structs that the query uses whole, each as the names of its fields. The stored columns count
 *     as a struct.
 */
public record TableAccess(
        Table table,
        Map<String, Column> columns,
        List<String> pathFilters,
        List<Bound> bounds,
        long maxRows,
        List<List<String>> wholeStructs) {
    /** The name under which a fragment reads its split. */
    public static final String VIEW = "__scan";

    /** Says that wanted values are at least, or at most, a constant. */
    public record Bound(Column column, boolean lower, String constant) {}

    /** Returns the bounds that apply to row groups. Old writers of Parquet order text by signed bytes. */
    List<Bound> boundsOfRowGroups() {
        return bounds.stream()
                .filter(bound -> !bound.column().type().equals(SqlType.VARCHAR))
                .toList();
    }
}
