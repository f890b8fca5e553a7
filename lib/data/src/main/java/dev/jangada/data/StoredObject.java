package dev.jangada.data;

import dev.jangada.api.text.Utf8;

/** Holds the encoded key and value of an object. Both last. */
public record StoredObject(Utf8 key, Utf8 value) {}
