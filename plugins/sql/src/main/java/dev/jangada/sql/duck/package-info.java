/** A confined DuckDB, and the syntax of its names and types. Only this package calls the driver. */
@NullMarked
package dev.jangada.sql.duck;

import org.jspecify.annotations.NullMarked;
