package dev.jangada.api.internal.codec;

import dev.jangada.api.text.Utf8;

/** Parses values that take exactly one column. The codecs of primitives and enums implement it. */
public interface ColumnParser {
    /**
     * Parses the whole text as one value, even if it contains tabs.
     *
     * @throws IllegalArgumentException if the text is invalid; the message has no subject, as in "is not a number"
     */
    Object parse(Utf8 column);
}
