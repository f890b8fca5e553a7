/** What becomes of the rows of a query: output files, a printed table, or the records of a data set. */
@NullMarked
package dev.jangada.sql.result;

import org.jspecify.annotations.NullMarked;
