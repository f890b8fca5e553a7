package dev.jangada.api.type;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;

/**
 * A type whose values take one column in text: a {@link Schema.Primitive primitive} or an enum. To add a
 * primitive, extend this class and add a constant to {@link Schema.Primitive}. Decoders must be stateless, because
 * records share one decoder among all threads.
 *
 * @param <T> the class of the values
 */
abstract class ScalarType<T> implements Type<T> {
    /** The {@link #length} of a type whose encodings differ in length. */
    static final int VARIABLE_LENGTH = -1;

    private final String name;
    private final int length;

    ScalarType(String name, int length) {
        this.name = name;
        this.length = length;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public ScalarType<T> asKey() {
        return this;
    }

    /** Copies the encoding. A type whose encoding is not its text must override this. */
    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.write(bytes, offset, length);
    }

    /** Returns the schema. The name of a primitive type is the name of its constant. */
    Schema schema() {
        return Schema.Primitive.valueOf(name);
    }

    /** Returns the length of every encoding in bytes, or {@link #VARIABLE_LENGTH}. */
    final int length() {
        return length;
    }

    /** Checks the length of an encoding of a fixed-length type. */
    final void checkLength(int actual) {
        if (actual != length) {
            throw new IllegalArgumentException("an encoded " + name + " has " + length + " bytes, not " + actual);
        }
    }

    /**
     * Parses the text that {@link #render} produces. The result must not be a view of the column.
     *
     * @throws IllegalArgumentException if the text is invalid. The message continues a sentence that starts with
     *     "column 3", such as "is not a number"
     */
    abstract T parse(Utf8 column);
}
