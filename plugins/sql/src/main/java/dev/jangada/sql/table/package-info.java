/**
 * Presents the tables that {@code dev.jangada.tables.describe} has described to DuckDB, as local Parquet files. DuckDB
 * never sees the storage.
 */
@NullMarked
package dev.jangada.sql.table;

import org.jspecify.annotations.NullMarked;
