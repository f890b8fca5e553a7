package dev.jangada.api.type;

import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;

/** The type of {@code Float}. It has the same encoding as {@link Type#DOUBLE}. */
final class FloatType extends ScalarType<Float> {
    /** A {@code float} holds each whole number below this one, which is 2^24. */
    private static final float EXACT_LIMIT = 0x1p24f;

    private final FloatType keyType;

    FloatType() {
        super("FLOAT", Double.BYTES);
        this.keyType = new FloatType(name());
    }

    /** Creates the type of keys, in which -0.0 is 0.0. */
    private FloatType(String name) {
        super(name, Double.BYTES);
        this.keyType = this;
    }

    @Override
    public FloatType asKey() {
        return keyType;
    }

    @Override
    public void encode(Float value, ByteSink out) {
        OrderedNumbers.writeDouble(keyType == this ? value + 0.0 : value, out);
    }

    @Override
    public Decoder<Float> decoder() {
        return this::read;
    }

    private float read(byte[] bytes, int offset, int length) {
        checkLength(length);
        return (float) OrderedNumbers.readDouble(bytes, offset);
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeAscii(Float.toString(read(bytes, offset, length)));
    }

    /** Checks the syntax as for a {@code double}, but rounds only once. */
    @Override
    Float parse(Utf8 column) {
        double wide = DoubleType.parseDouble(column);
        float number = Double.isFinite(wide) ? Float.parseFloat(column.toString()) : (float) wide;
        if (Float.isInfinite(number) && !Double.isInfinite(wide)) {
            throw new IllegalArgumentException("is too large for a float");
        } else if (Math.abs(number) >= EXACT_LIMIT) {
            DoubleType.checkWhole(column, number, "float");
        }
        return number;
    }
}
