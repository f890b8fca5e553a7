/**
 * Decides the dialect, the columns and the types of a table, and reads its rows accordingly. Every language uses it.
 *
 * <p>A guess never drops or changes a row. A value that does not fit the description makes its row bad.
 */
@NullMarked
package dev.jangada.tables.describe;

import org.jspecify.annotations.NullMarked;
