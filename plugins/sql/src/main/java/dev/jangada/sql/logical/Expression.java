package dev.jangada.sql.logical;

import dev.jangada.sql.duck.Column;
import java.util.List;
import java.util.Optional;

/** A piece of SQL, and the columns that it reads. */
public record Expression(String sql, List<Column> columns) {
    static Expression of(Column column) {
        return new Expression(column.sql(), List.of(column));
    }

    public static Expression of(String sql, Column... columns) {
        return new Expression(sql, List.of(columns));
    }

    /** Returns the column, if the expression is nothing else. */
    public Optional<Column> asColumn() {
        return columns.stream().filter(column -> column.sql().equals(sql)).findFirst();
    }
}
