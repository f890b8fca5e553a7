package dev.jangada.api.type;

import dev.jangada.api.internal.SchemaCodec;
import dev.jangada.api.text.Utf8;
import java.util.Locale;

/**
 * Encodes single values, each of which is one column in text, and reads them from there.
 *
 * @param <T> the kind of value
 */
public abstract class ScalarType<T> implements Type<T> {
    /** Of encodings that end only where the record does. */
    static final int ANY_LENGTH = -1;

    private final String name;
    private final int length;

    /** With the number of bytes that every encoding has, or {@link #ANY_LENGTH}. */
    ScalarType(String name, int length) {
        this.name = name;
        this.length = length;
    }

    @Override
    public final String name() {
        return name;
    }

    /** How a {@link SchemaCodec} says it. */
    public String schema() {
        return name.toLowerCase(Locale.ROOT);
    }

    final int length() {
        return length;
    }

    /**
     * The value that text shows as this column; it lasts.
     *
     * @throws IllegalArgumentException whose message goes on after "column 3", such as "is not a whole number"
     */
    public abstract T parse(Utf8 column);
}
