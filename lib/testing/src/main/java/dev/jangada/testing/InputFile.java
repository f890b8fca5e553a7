package dev.jangada.testing;

import dev.jangada.api.text.Utf8;

/**
 * Holds an input that a test has given.
 *
 * @param given its place, behind the name of an input and {@code =} if the program has one for it
 * @param content its bytes
 */
record InputFile(String given, Utf8 content) {}
