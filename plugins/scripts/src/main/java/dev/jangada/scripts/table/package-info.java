/** Converts between the JSON of scripts and the rows of table files and named data sets. */
@NullMarked
package dev.jangada.scripts.table;

import org.jspecify.annotations.NullMarked;
