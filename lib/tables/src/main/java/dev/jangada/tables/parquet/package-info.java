/**
 * Reads and writes Parquet. The library parquet-column helps to decode values. The writer and the pages are ours,
 * because the library's file layer needs Hadoop. Every length in a file is checked before memory is allocated for it.
 */
@NullMarked
package dev.jangada.tables.parquet;

import org.jspecify.annotations.NullMarked;
