package dev.jangada.api.type;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.Locale;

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

    /** Ignores case, and accepts the short forms that databases write. Rejects other words instead of reading false. */
    @Override
    Boolean parse(Utf8 column) {
        return switch (column.toString().toLowerCase(Locale.ROOT)) {
            case "true", "t", "1" -> true;
            case "false", "f", "0" -> false;
            default -> throw new IllegalArgumentException("is neither true nor false");
        };
    }
}
