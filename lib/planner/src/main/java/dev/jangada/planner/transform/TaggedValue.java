package dev.jangada.planner.transform;

import dev.jangada.api.function.MapFunction;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.nio.ByteBuffer;

/**
 * A value with an encoded tag that was computed from it, such as its sort key or its output name. The tag is stored
 * with the value, so the user function runs only once, in the step in which it was defined.
 *
 * @param tag the encoded result of the function
 * @param value the record, or the value of a pair
 */
public record TaggedValue(Utf8 tag, Object value) {

    /** Rejects null, because a tagged value is about to be stored. */
    public TaggedValue {
        FunctionResults.requireRecord(value);
    }

    /**
     * Returns a transform that tags a record or the value of a {@link Pair}. The function receives the record or the
     * whole pair.
     */
    public static Transform step(MapFunction<Object, Utf8> function) {
        return new Transform.Map(new Tagging(function));
    }

    /** The function of a {@link #step}. */
    public record Tagging(MapFunction<Object, Utf8> function) implements MapFunction<Object, Object> {
        @Override
        public Object map(Object element) throws Exception {
            return element instanceof Pair pair
                    ? new Pair(pair.key(), new TaggedValue(function.map(pair), pair.value()))
                    : new TaggedValue(function.map(element), element);
        }
    }

    /** Encodes the tag's length in four bytes, then the tag, then the value. Messages show only the value. */
    public record ValueType(Type<Object> values) implements Type<Object> {
        @Override
        public String name() {
            return values.name();
        }

        @Override
        public void encode(Object element, ByteSink out) {
            TaggedValue tagged = (TaggedValue) element;
            Utf8 tag = tagged.tag();
            for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
                out.write((byte) (tag.length() >>> shift));
            }
            out.write(tag.bytes(), tag.offset(), tag.length());
            values.encode(tagged.value(), out);
        }

        @Override
        public Decoder<Object> decoder() {
            Decoder<Object> decoder = values.decoder();
            return (bytes, offset, length) -> {
                int head = head(bytes, offset);
                Utf8 tag = Utf8.wrap(bytes, offset + Integer.BYTES, head - Integer.BYTES);
                return new TaggedValue(tag, decoder.decode(bytes, offset + head, length - head));
            };
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            int head = head(bytes, offset);
            values.render(bytes, offset + head, length - head, out);
        }

        /** Returns the number of bytes before the value. */
        private static int head(byte[] bytes, int offset) {
            return Integer.BYTES + ByteBuffer.wrap(bytes).getInt(offset);
        }
    }
}
