/**
 * Reads and writes Avro object container files. The Avro library handles schemas and values. The blocks are ours,
 * because the library's reader takes a truncated file for a shorter one, and its writer chooses a random marker.
 */
@NullMarked
package dev.jangada.tables.avro;

import org.jspecify.annotations.NullMarked;
