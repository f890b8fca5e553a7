/**
 * SQL in the dialect of DuckDB. Start with {@link dev.jangada.sql.Sql}.
 *
 * <p><b>Experimental:</b> this package may change in any release. Its subpackages are internal.
 */
@NullMarked
package dev.jangada.sql;

import org.jspecify.annotations.NullMarked;
