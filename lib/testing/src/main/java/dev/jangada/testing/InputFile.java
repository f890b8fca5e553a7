package dev.jangada.testing;

import dev.jangada.api.text.Utf8;

/**
 * An input file that a test supplies.
 *
 * @param given the path, preceded by {@code NAME=} for a named input
 * @param content the bytes of the file
 */
record InputFile(String given, Utf8 content) {}
