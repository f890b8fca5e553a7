package dev.jangada.planner.shuffle;

import dev.jangada.api.internal.codec.EscapedBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.types.FixedLengths;
import java.util.Arrays;

/**
 * The key type of a secondary sort. It encodes a {@link Pair} of grouping key and sort key, so that the shuffle sorts
 * by both. Decoding returns only the grouping key, which is all that functions, partitioners and messages need.
 */
public final class OrderedKeyType implements Type<Object> {
    private final Type<Object> keys;
    private final Type<Object> order;
    private final int fixedLength;

    public OrderedKeyType(Type<Object> keys, Type<Object> order) {
        this.keys = keys;
        this.order = order;
        this.fixedLength = FixedLengths.of(keys);
    }

    @Override
    public String name() {
        return keys.name();
    }

    @Override
    public void encode(Object value, ByteSink out) {
        Pair pair = (Pair) value;
        int start = out.length();
        keys.encode(pair.key(), out);
        if (fixedLength == FixedLengths.VARIABLE) {
            EscapedBytes.escape(out, start);
        }
        order.encode(pair.value(), out);
    }

    /**
     * Returns the length of the grouping key at the start of an encoded key. Keys with the same such prefix form one
     * group.
     */
    public int groupLength(byte[] bytes, int offset, int length) {
        int end = fixedLength == FixedLengths.VARIABLE
                ? EscapedBytes.end(bytes, offset, offset + length)
                : offset + fixedLength;
        if (end < 0) {
            throw new IllegalArgumentException("the encoded key is truncated");
        }
        return end - offset;
    }

    /** Returns a copy of the grouping key in its own encoding. */
    public byte[] key(byte[] bytes, int offset, int length) {
        return fixedLength == FixedLengths.VARIABLE
                ? EscapedBytes.unescape(bytes, offset, offset + groupLength(bytes, offset, length))
                : Arrays.copyOfRange(bytes, offset, offset + fixedLength);
    }

    @Override
    public Decoder<Object> decoder() {
        Decoder<Object> decoder = keys.decoder();
        return (bytes, offset, length) -> {
            byte[] key = key(bytes, offset, length);
            return decoder.decode(key, 0, key.length);
        };
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        byte[] key = key(bytes, offset, length);
        keys.render(key, 0, key.length, out);
    }
}
