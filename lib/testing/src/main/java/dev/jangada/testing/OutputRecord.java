package dev.jangada.testing;

import dev.jangada.api.text.Utf8;

/**
 * One record of a job's output.
 *
 * @param output the name of its output; empty for the unnamed output
 * @param bytes the record as text, including its line end
 */
record OutputRecord(String output, Utf8 bytes) {}
