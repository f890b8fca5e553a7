package dev.jangada.data;

import dev.jangada.api.text.Utf8;

/** The encoded key and value of an object. Both stay valid after the cursor has moved on. */
public record StoredObject(Utf8 key, Utf8 value) {}
