package dev.jangada.testing;

import dev.jangada.api.text.Utf8;

/**
 * Holds what a program has written of one record.
 *
 * @param output the output that the program has named for it; empty if it names none
 * @param bytes the record with its line end
 */
record OutputRecord(String output, Utf8 bytes) {}
