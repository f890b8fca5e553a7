package dev.jangada.api.type;

import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.function.LongFunction;

/**
 * The type of {@code Integer}, {@code Short} or {@code Byte}. Each has the same encoding as {@link Type#LONG}.
 *
 * @param <T> the class of the values
 */
final class IntegerType<T extends Number> extends ScalarType<T> {

    private final String outOfRange;
    private final LongFunction<T> narrow;

    /** Creates a type. {@code description} names it with an article, and {@code narrow} casts a number to it. */
    IntegerType(String name, String description, LongFunction<T> narrow) {
        super(name, Long.BYTES);
        this.outOfRange = "is beyond the range of " + description;
        this.narrow = narrow;
    }

    @Override
    public void encode(T value, ByteSink out) {
        OrderedNumbers.writeLong(value.longValue(), out);
    }

    @Override
    public void encodeLong(long value, ByteSink out) {
        encode(checked(value), out);
    }

    @Override
    public Decoder<T> decoder() {
        return (bytes, offset, length) -> {
            checkLength(length);
            return checked(OrderedNumbers.readLong(bytes, offset));
        };
    }

    private T checked(long value) {
        T narrowed = narrow.apply(value);
        if (narrowed.longValue() != value) {
            throw new IllegalArgumentException(value + " " + outOfRange);
        }
        return narrowed;
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        LONG.render(bytes, offset, length, out);
    }

    @Override
    T parse(Utf8 column) {
        long value = LongType.parseLong(column);
        T narrowed = narrow.apply(value);
        if (narrowed.longValue() != value) {
            throw new IllegalArgumentException(outOfRange);
        }
        return narrowed;
    }
}
