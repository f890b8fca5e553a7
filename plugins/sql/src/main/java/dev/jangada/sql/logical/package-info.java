/**
 * Translates the plan that DuckDB exports as SQL into relational operators. Expressions stay opaque.
 *
 * <p>Nothing is guessed: a shape that is not known here becomes an operator that DuckDB runs unchanged, in one task.
 */
@NullMarked
package dev.jangada.sql.logical;

import org.jspecify.annotations.NullMarked;
