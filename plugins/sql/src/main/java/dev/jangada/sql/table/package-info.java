/**
 * Finds the schemas of tables, and copies their splits to local files. DuckDB parses these copies, and never sees the
 * storage.
 */
@NullMarked
package dev.jangada.sql.table;

import org.jspecify.annotations.NullMarked;
