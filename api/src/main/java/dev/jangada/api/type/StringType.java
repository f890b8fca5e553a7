package dev.jangada.api.type;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.nio.charset.StandardCharsets;

/** Implements {@link Type#STRING}. */
final class StringType extends ScalarType<String> {
    /** The character that the JDK substitutes for invalid UTF-8. */
    private static final char REPLACEMENT = '\ufffd';

    StringType() {
        super("STRING", VARIABLE_LENGTH);
    }

    @Override
    public void encode(String value, ByteSink out) {
        out.writeUtf8(value);
    }

    @Override
    public Decoder<String> decoder() {
        return (bytes, offset, length) -> new String(bytes, offset, length, StandardCharsets.UTF_8);
    }

    /** Rejects invalid UTF-8, because different columns would otherwise become the same string. */
    @Override
    String parse(Utf8 column) {
        String text = column.toString(StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) >= 0 && !Utf8.of(text).equals(column)) {
            throw new IllegalArgumentException(
                    "is not UTF-8 (convert the file, or make the component a Utf8, which takes any bytes)");
        }
        return text;
    }
}
