package dev.jangada.api.type;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;

/**
 * Encodes values of one kind as bytes, and formats them as text.
 *
 * <p>The encoding of a type <b>preserves order</b>: encoded values compare as unsigned bytes the way the values compare.
 * So the engine partitions, sorts, merges and groups bytes, and decodes only what it hands to user code. Equal values must
 * have equal encodings. Implementations are stateless and thread-safe; state belongs into a {@link Decoder}.
 *
 * @param <T> the kind of value
 */
public interface Type<T> {

    /** Text as views of bytes; encoded and rendered as these bytes. The fastest type for text. */
    Type<Utf8> TEXT = PrimitiveTypes.text();

    /** Text as strings; encoded and rendered as UTF-8, so sorted by code point. */
    Type<String> STRING = PrimitiveTypes.string();

    /** Whole numbers; 8 bytes with the sign bit flipped; rendered in decimal. */
    Type<Long> LONG = PrimitiveTypes.longs();

    /**
     * Numbers; 8 bytes, ordered as {@link Double#compare}, so that NaN is one key and the greatest; rendered as
     * {@link Double#toString(double)} does. -0.0 becomes 0.0, which it equals.
     */
    Type<Double> DOUBLE = PrimitiveTypes.doubles();

    /** Arrays of bytes; encoded and rendered as they are. */
    Type<byte[]> BYTES = PrimitiveTypes.bytes();

    /**
     * Records of a class, ordered by their components in turn; see {@link RecordType}.
     *
     * @throws JobDefinitionException when a component is of a class that has no known order
     */
    static <R extends Record> RecordType<R> record(Class<R> record) {
        return RecordType.of(record);
    }

    /**
     * The type of a class of values: {@code String}, {@link Utf8}, {@code Long}, {@code Integer}, {@code Double}, {@code
     * Boolean}, {@code byte[]}, {@link java.time.Instant}, an enum or a record. A record may have more in it, such as a List.
     *
     * @throws JobDefinitionException when there is none
     */
    static <T> Type<T> of(Class<T> values) {
        return PrimitiveTypes.of(values);
    }

    /** The name of the type, for messages. */
    String name();

    /** Appends the encoding of a value. */
    void encode(T value, ByteSink out);

    /**
     * Appends the encoding of a number, without boxing it; for {@code emit} with a {@code long} or {@code int}. A type of one's
     * own overrides it if its values are numbers.
     *
     * @throws IllegalArgumentException when values of this type are not made from a {@code long}
     */
    default void encodeLong(long value, ByteSink out) {
        throw new IllegalArgumentException(
                "a number was emitted where the job declares " + name() + ": declare LONG there, or emit a " + name());
    }

    /** Makes a decoder for the use of one thread. */
    Decoder<T> decoder();

    /** Appends what a line of text shows for an encoded value. */
    void render(byte[] bytes, int offset, int length, ByteSink out);

    /**
     * Turns bytes back into values.
     *
     * @param <T> the kind of value
     */
    @FunctionalInterface
    interface Decoder<T> {
        /**
         * The value that a range of bytes encodes: a new object each time, since user code may keep it. It may be a view of the
         * bytes, which then stay as they are.
         */
        T decode(byte[] bytes, int offset, int length);
    }
}
