package dev.jangada.api.type;

import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;

/** Implements {@link Type#LONG}. */
final class LongType extends ScalarType<Long> {
    LongType() {
        super("LONG", Long.BYTES);
    }

    @Override
    public void encode(Long value, ByteSink out) {
        encodeLong(value, out);
    }

    @Override
    public void encodeLong(long value, ByteSink out) {
        OrderedNumbers.writeLong(value, out);
    }

    @Override
    public Decoder<Long> decoder() {
        return this::read;
    }

    private long read(byte[] bytes, int offset, int length) {
        checkLength(length);
        return OrderedNumbers.readLong(bytes, offset);
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeDecimal(read(bytes, offset, length));
    }

    @Override
    Long parse(Utf8 column) {
        return parseLong(column);
    }

    static long parseLong(Utf8 column) {
        try {
            return column.parseLong();
        } catch (NumberFormatException e) {
            boolean isTooLarge = column.toString().matches("[+-]?[0-9]+");
            throw new IllegalArgumentException(
                    isTooLarge ? "is beyond the range of a long" : "is not a whole number", e);
        }
    }
}
