/** Reads JSON lines, arrays and sequences of objects, and writes JSON lines. Jackson checks unusual rows and writes. */
@NullMarked
package dev.jangada.tables.json;

import org.jspecify.annotations.NullMarked;
