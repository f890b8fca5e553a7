package dev.jangada.api;

import dev.jangada.api.text.Utf8;

/**
 * A whole input file.
 *
 * @param name the name as the user knows it
 * @param content its bytes, valid until the next record
 */
public record Document(String name, Utf8 content) {}
