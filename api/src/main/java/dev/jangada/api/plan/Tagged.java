package dev.jangada.api.plan;

import dev.jangada.api.ByteSink;
import dev.jangada.api.Mapper;
import dev.jangada.api.Type;
import dev.jangada.api.Utf8;
import java.nio.ByteBuffer;

/**
 * A value together with the encoded result of a function of it, such as its sort order or the name of its output. The result travels
 * with the value, so the function is called once, in the step in which it was defined.
 *
 * @param tag the encoded result of the function
 * @param value the record, or the value of a pair
 */
record Tagged(Utf8 tag, Object value) {

    /** Returns the step that tags a record, or the value of a {@link Pair}. The function gets the record or the whole pair. */
    static RecordStep step(Mapper<Object, Utf8> function) {
        return new RecordStep.Map(element -> element instanceof Pair pair
                ? new Pair(pair.key(), new Tagged(function.map(pair), pair.value()))
                : new Tagged(function.map(element), element));
    }

    /** Returns the function that encodes the order of the value of a {@link Pair}. */
    static Mapper<Object, Utf8> order(Mapper<Object, Object> order, Type<Object> type) {
        return pair -> {
            Object result = order.map(((Pair) pair).value());
            if (result == null) {
                throw new IllegalArgumentException(
                        "the order function returned null: leave the record out with filter, or give it an order");
            }
            return Encoding.of(type, result);
        };
    }

    /** Encodes the length of the tag in four bytes, the tag, and the value. Messages show the value alone. */
    record ValueType(Type<Object> values) implements Type<Object> {
        @Override
        public String name() {
            return values.name();
        }

        @Override
        public void encode(Object element, ByteSink out) {
            Tagged tagged = (Tagged) element;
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
                return new Tagged(tag, decoder.decode(bytes, offset + head, length - head));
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
