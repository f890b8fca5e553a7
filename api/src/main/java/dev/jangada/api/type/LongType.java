package dev.jangada.api.type;

import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.internal.text.ShortNumbers;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.math.BigDecimal;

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

    /**
     * Also accepts another notation of exactly a whole number. For example, pandas writes 1.0 in a column of whole
     * numbers that has missing values.
     */
    static long parseLong(Utf8 column) {
        long number = ShortNumbers.whole(column.bytes(), column.offset(), column.length());
        return number >= 0 ? number : parseGeneral(column);
    }

    private static long parseGeneral(Utf8 column) {
        int point = column.length() - 2;
        boolean endsWithPointZero = point > 0 && column.byteAt(point) == '.' && column.byteAt(point + 1) == '0';
        try {
            return (endsWithPointZero ? column.slice(0, point) : column).parseLong();
        } catch (NumberFormatException e) {
            return parseDecimal(column);
        }
    }

    private static long parseDecimal(Utf8 column) {
        BigDecimal number;
        try {
            number = DecimalType.parseDecimal(column);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("is not a whole number", e);
        }
        try {
            return number.longValueExact();
        } catch (ArithmeticException e) {
            boolean isWhole = number.stripTrailingZeros().scale() <= 0;
            throw new IllegalArgumentException(isWhole ? "is beyond the range of a long" : "is not a whole number", e);
        }
    }
}
