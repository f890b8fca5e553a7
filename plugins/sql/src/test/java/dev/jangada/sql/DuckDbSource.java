package dev.jangada.sql;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/**
 * Finds the source tree of DuckDB, which has the TPC-DS and ClickBench queries and the sqllogictest files. No Maven
 * artifact has them.
 */
final class DuckDbSource {
    private DuckDbSource() {}

    /** Returns a path in the tree, or skips the test. */
    static Path resolve(String path) {
        String root = System.getProperty("duckdb.source", "");
        assumeTrue(!root.isEmpty(), "-Dduckdb.source does not name a clone of DuckDB");
        return Path.of(root, path);
    }
}
