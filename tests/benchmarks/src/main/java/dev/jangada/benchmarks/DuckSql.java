package dev.jangada.benchmarks;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** Runs SQL in DuckDB, as a Java program would. {@code tests/benchmarks/compare} calls it. */
public final class DuckSql {
    private DuckSql() {}

    /** Executes each argument as a statement. */
    public static void main(String[] statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
