/**
 * Reads and writes CSV (RFC 4180). FastCSV writes records. Reading is ours,
 * because a task must find the first record after an arbitrary byte, even inside a quoted field.
 */
@NullMarked
package dev.jangada.tables.csv;

import org.jspecify.annotations.NullMarked;
