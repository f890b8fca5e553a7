/** Reads and writes JSON lines, with one object on each line. Jackson parses and generates the text. */
@NullMarked
package dev.jangada.tables.json;

import org.jspecify.annotations.NullMarked;
