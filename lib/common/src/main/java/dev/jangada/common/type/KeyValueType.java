package dev.jangada.common.type;

import dev.jangada.api.KeyValue;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.EscapedBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;

/**
 * The type of the pairs that a format writes. It encodes the key with a terminator, and then the value. Thread-safe.
 *
 * @param keys the type of the keys
 * @param values the type of the values
 */
public record KeyValueType(Type<Object> keys, Type<Object> values) implements Type<Object> {
    @Override
    public String name() {
        return keys.name() + " with " + values.name();
    }

    @Override
    public void encode(Object element, ByteSink out) {
        KeyValue<?, ?> pair = (KeyValue<?, ?>) element;
        if (pair.value() == null) {
            throw new JobDefinitionException("the value of a pair is null: map the pair to a record, or filter it out");
        }
        int start = out.length();
        keys.encode(pair.key(), out);
        EscapedBytes.escape(out, start);
        values.encode(pair.value(), out);
    }

    @Override
    public Decoder<Object> decoder() {
        Decoder<Object> keyDecoder = keys.decoder();
        Decoder<Object> valueDecoder = values.decoder();
        return (bytes, offset, length) -> {
            int end = EscapedBytes.end(bytes, offset, offset + length);
            byte[] key = EscapedBytes.unescape(bytes, offset, end);
            return new KeyValue<>(
                    keyDecoder.decode(key, 0, key.length), valueDecoder.decode(bytes, end, offset + length - end));
        };
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        int end = EscapedBytes.end(bytes, offset, offset + length);
        byte[] key = EscapedBytes.unescape(bytes, offset, end);
        keys.render(key, 0, key.length, out);
        out.write((byte) '\t');
        values.render(bytes, end, offset + length - end, out);
    }
}
