package dev.jangada.api.type;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.Arrays;

/**
 * Encodes sums as the numbers that they consist of, each as {@link Type#DOUBLE}, and {@link #ZERO}, which stands for the 0 after them
 * and is between what is less and what is more.
 */
final class ExactSumType extends ScalarType<ExactSum> {
    /** The first byte of an encoded 0: greater than that of all negative numbers, and the beginning of the least positive ones. */
    private static final byte ZERO = (byte) 0x80;

    ExactSumType() {
        super("EXACT_SUM", ANY_LENGTH);
    }

    @Override
    public void encode(ExactSum value, ByteSink out) {
        for (double part : value.parts()) {
            out.writeLong(PrimitiveTypes.encoded(part));
        }
        out.write(ZERO);
    }

    @Override
    public Decoder<ExactSum> decoder() {
        return ExactSumType::read;
    }

    private static ExactSum read(byte[] bytes, int offset, int length) {
        if (length % Double.BYTES != 1) {
            throw new IllegalArgumentException("no sum is " + length + " bytes long");
        }
        double[] parts = new double[length / Double.BYTES];
        Arrays.setAll(parts, i -> PrimitiveTypes.readDouble(bytes, offset + i * Double.BYTES));
        return new ExactSum(parts);
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeAscii(read(bytes, offset, length).toString());
    }

    @Override
    public ExactSum parse(Utf8 column) {
        return ExactSum.of(((ScalarType<Double>) Type.DOUBLE).parse(column));
    }
}
