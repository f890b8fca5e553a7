package dev.jangada.api.type;

import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;

/** The type of {@code Integer}. It has the same encoding as {@link Type#LONG}. */
final class IntType extends ScalarType<Integer> {
    IntType() {
        super("INT", Long.BYTES);
    }

    @Override
    public void encode(Integer value, ByteSink out) {
        OrderedNumbers.writeLong(value, out);
    }

    @Override
    public void encodeLong(long value, ByteSink out) {
        OrderedNumbers.writeLong(toInt(value), out);
    }

    @Override
    public Decoder<Integer> decoder() {
        return (bytes, offset, length) -> {
            checkLength(length);
            return toInt(OrderedNumbers.readLong(bytes, offset));
        };
    }

    private static int toInt(long value) {
        if (value != (int) value) {
            throw new IllegalArgumentException(value + " is beyond the range of an int");
        }
        return (int) value;
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        LONG.render(bytes, offset, length, out);
    }

    @Override
    Integer parse(Utf8 column) {
        long value = LongType.parseLong(column);
        if (value != (int) value) {
            throw new IllegalArgumentException("is beyond the range of an int");
        }
        return (int) value;
    }
}
