package dev.jangada.api.type;

import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.Arrays;

/**
 * The type of {@link ExactSum}. It encodes each term of the sum like {@link Type#DOUBLE}, followed by a terminator
 * that sorts between negative and positive terms.
 */
final class ExactSumType extends ScalarType<ExactSum> {
    /**
     * The first byte of an encoded 0. It is greater than the first byte of any negative number, and a prefix of the
     * smallest positive numbers.
     */
    private static final byte TERMINATOR = (byte) 0x80;

    ExactSumType() {
        super("EXACT_SUM", VARIABLE_LENGTH);
    }

    @Override
    public void encode(ExactSum value, ByteSink out) {
        for (double term : value.terms()) {
            OrderedNumbers.writeDouble(term, out);
        }
        out.write(TERMINATOR);
    }

    @Override
    public Decoder<ExactSum> decoder() {
        return ExactSumType::read;
    }

    private static ExactSum read(byte[] bytes, int offset, int length) {
        if (length % Double.BYTES != 1) {
            throw new IllegalArgumentException("an encoded EXACT_SUM cannot have " + length + " bytes");
        }
        double[] terms = new double[length / Double.BYTES];
        Arrays.setAll(terms, i -> OrderedNumbers.readDouble(bytes, offset + i * Double.BYTES));
        return new ExactSum(terms);
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeAscii(read(bytes, offset, length).toString());
    }

    @Override
    ExactSum parse(Utf8 column) {
        return ExactSum.of(DoubleType.parseDouble(column));
    }
}
