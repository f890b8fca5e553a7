package dev.jangada.api.type;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.Arrays;

/** Implements {@link Type#BYTES}. */
final class BytesType extends ScalarType<byte[]> {
    BytesType() {
        super("BYTES", VARIABLE_LENGTH);
    }

    @Override
    public void encode(byte[] value, ByteSink out) {
        out.write(value, 0, value.length);
    }

    @Override
    public Decoder<byte[]> decoder() {
        return (bytes, offset, length) -> Arrays.copyOfRange(bytes, offset, offset + length);
    }

    @Override
    byte[] parse(Utf8 column) {
        return column.toByteArray();
    }
}
