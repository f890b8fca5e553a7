package dev.jangada.api.type;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;

/** Implements {@link Type#TEXT}. Decoded values are views of the encoded bytes. */
final class TextType extends ScalarType<Utf8> {
    TextType() {
        super("TEXT", VARIABLE_LENGTH);
    }

    @Override
    public void encode(Utf8 value, ByteSink out) {
        out.write(value.bytes(), value.offset(), value.length());
    }

    @Override
    public Decoder<Utf8> decoder() {
        return Utf8::wrap;
    }

    @Override
    Utf8 parse(Utf8 column) {
        return column.copy();
    }
}
