package dev.jangada.api.type;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;

/** The type of {@code Boolean}, encoded as the byte 0 or 1. */
final class BooleanType extends ScalarType<Boolean> {
    BooleanType() {
        super("BOOLEAN", 1);
    }

    @Override
    public void encode(Boolean value, ByteSink out) {
        out.write((byte) (value ? 1 : 0));
    }

    @Override
    public Decoder<Boolean> decoder() {
        return (bytes, offset, length) -> bytes[offset] != 0;
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeAscii(String.valueOf(bytes[offset] != 0));
    }

    /** Ignores case like {@link Boolean#parseBoolean}, but rejects other words instead of reading them as false. */
    @Override
    Boolean parse(Utf8 column) {
        String text = column.toString();
        boolean isTrue = text.equalsIgnoreCase("true");
        if (!isTrue && !text.equalsIgnoreCase("false")) {
            throw new IllegalArgumentException("is neither true nor false");
        }
        return isTrue;
    }
}
