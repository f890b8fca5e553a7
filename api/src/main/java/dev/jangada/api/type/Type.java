package dev.jangada.api.type;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;

/**
 * Encodes values as bytes, decodes them, and renders them as text. It combines the roles of a serializer and a
 * comparator in Spark or Hadoop.
 *
 * <p>Use the constants of this interface, or {@link #of} for any supported class:
 *
 * <pre>{@code
 * job.read(Tsv.of(Visit.class))
 *         .flatMapToPairs(Type.STRING, Type.of(Visit.class), (visit, out) -> out.emit(visit.url(), visit));
 * }</pre>
 *
 * <h2>Custom types</h2>
 *
 * <p>To add a class, register a conversion with {@code JobBuilder.type}. Implement this interface only for an encoding
 * of your own.
 * <p>The engine partitions, sorts and groups encoded bytes,
 * and decodes only the values that it passes to user code. An implementation must therefore follow these rules:
 *
 * <ul>
 *   <li>Equal values have equal encodings.
 *   <li>The encoding <b>preserves order</b>: encodings compare as unsigned bytes in the same way as the values
 *       compare.
 *   <li>The type is stateless and thread-safe. State belongs in a {@link Decoder}.
 * </ul>
 *
 * <p>A custom type has no {@link Schema}, so it cannot be a record component or be saved in a named data set.
 *
 * @param <T> the class of the values
 */
// The built-in types are package-private, and every path to them initializes this interface first.
@SuppressWarnings("ClassInitializationDeadlock")
public interface Type<T> {
    /** Text as {@link Utf8} views, encoded and rendered as its bytes. This is the fastest type for text. */
    Type<Utf8> TEXT = new TextType();

    /** Strings, encoded and rendered as UTF-8, and therefore sorted by code point. */
    Type<String> STRING = new StringType();

    /** 64-bit integers, encoded as 8 big-endian bytes with the sign bit flipped, and rendered in decimal. */
    Type<Long> LONG = new LongType();

    /**
     * Floating-point numbers, encoded as 8 bytes and rendered by {@link Double#toString(double)}. They are ordered as
     * by {@link Double#compare}, so NaN is a single key and the largest. As a {@linkplain #asKey key}, -0.0 is
     * 0.0.
     */
    Type<Double> DOUBLE = new DoubleType();

    /** Byte arrays, encoded and rendered unchanged. */
    Type<byte[]> BYTES = new BytesType();

    /**
     * Returns the type of a record, a bean or another class with fields.
     *
     * @param <R> the class
     * @param record the class
     * @return the type
     * @throws JobDefinitionException if the class is not one of these, or has a component of an unsupported class
     */
    static <R> RecordType<R> record(Class<R> record) {
        return Types.record(record);
    }

    /**
     * Returns the type of a class. Supported are the classes listed in {@link Schema.Primitive}, most other value
     * classes of the JDK, enums, records, classes with fields, arrays, collections, and the classes that the job has
     * registered with {@code JobBuilder.type}. A value of an interface or an abstract class is encoded together with
     * its class.
     *
     * @param <T> the class of the values
     * @param valueClass the class of the values
     * @return the type
     * @throws JobDefinitionException if the class is not supported
     */
    @SuppressWarnings("unchecked") // Each type is looked up by the class of its values.
    static <T> Type<T> of(Class<T> valueClass) {
        return (Type<T>) Types.of(valueClass);
    }

    /**
     * Returns the name of this type. Messages show it, and joins and loops use it to check that two types match.
     *
     * @return the name
     */
    String name();

    /**
     * Returns the type that encodes these values when they are keys. It differs from this type only if values that are
     * equal as keys have different encodings. That is the case for decimals: as values, 1.0 and 1.00 keep their scales,
     * and as keys, both become 1. Likewise, -0.0 becomes 0.0, and a set or a map is sorted. The two types have the same
     * name, and each decodes the encodings of the other.
     *
     * @return the type of keys, which is the same instance for each call; by default, this type
     */
    default Type<T> asKey() {
        return this;
    }

    /**
     * Appends the encoding of a value.
     *
     * @param value the value
     * @param out the buffer to append to
     * @throws IllegalArgumentException if the value cannot be encoded
     */
    void encode(T value, ByteSink out);

    /**
     * Appends the encoding of a number without boxing it. The overloads of {@code emit} with a {@code long} or
     * {@code int} call this method. Override it in a custom numeric type.
     *
     * @param value the number
     * @param out the buffer to append to
     * @throws IllegalArgumentException if this type is not numeric, or the number is out of its range
     */
    default void encodeLong(long value, ByteSink out) {
        throw new IllegalArgumentException(
                "a number was emitted where the job declares " + name() + ": declare LONG there, or emit a " + name());
    }

    /**
     * Creates a decoder.
     *
     * @return a decoder for use by one thread
     */
    Decoder<T> decoder();

    /**
     * Appends the text form of an encoded value, as it appears in text output and in messages.
     *
     * @param bytes the array that contains the encoding
     * @param offset the start of the encoding
     * @param length the length of the encoding in bytes
     * @param out the buffer to append to
     */
    void render(byte[] bytes, int offset, int length, ByteSink out);

    /**
     * Decodes the values of a {@link Type}. A decoder is used by one thread.
     *
     * @param <T> the class of the values
     */
    @FunctionalInterface
    interface Decoder<T> {
        /**
         * Decodes one value. A decoder must not reuse a mutable object, because user code may keep the result. The
         * result may be a view of {@code bytes}.
         *
         * @param bytes the array that contains the encoding
         * @param offset the start of the encoding
         * @param length the length of the encoding in bytes
         * @return the value
         */
        T decode(byte[] bytes, int offset, int length);
    }
}
