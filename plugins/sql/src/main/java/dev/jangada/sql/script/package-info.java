/**
 * Turns a DuckDB script into macros and queries. DuckDB exports the syntax trees of queries only, so a lexer finds the
 * statements and their outermost keywords. DuckDB parses everything else.
 */
@NullMarked
package dev.jangada.sql.script;

import org.jspecify.annotations.NullMarked;
