package dev.jangada.planner.shuffle;

import dev.jangada.api.Order;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.codec.EscapedBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.KeyBytes;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.TaggedValue;
import dev.jangada.planner.transform.TypeSignature;
import dev.jangada.planner.types.FixedLengths;
import dev.jangada.usercode.loader.Signatures;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Order} as an immutable list of sort keys. The keys of a record are encoded into one byte string,
 * the <i>tag</i>. No tag is a prefix of another, so inverting the bytes of a key reverses its order.
 *
 * <p>Null has the smallest bytes of its type. A byte after the key tells it from the value that has those bytes.
 *
 * @param <T> the record type
 * @param keys the sort keys, the most significant first
 */
public record SortOrder<T>(List<Key> keys) implements Order<T>, MapFunction<Object, Utf8> {

    /** One sort key. Its {@code length} is that of every encoding, or {@link FixedLengths#VARIABLE}. */
    public record Key(
            MapFunction<Object, Object> function,
            BiConsumer<Object, ByteSink> encoder,
            boolean isDescending,
            int length,
            boolean mayBeNull,
            String type) {

        /** Appends this key's part of a tag, given the result of its function. */
        public void write(@Nullable Object value, ByteSink tag) {
            int start = tag.length();
            if (value != null) {
                encoder.accept(value, tag);
            } else if (length != FixedLengths.VARIABLE) {
                tag.write(new byte[length], 0, length);
            }
            if (length == FixedLengths.VARIABLE) {
                EscapedBytes.escape(tag, start);
            }
            if (mayBeNull) {
                tag.write((byte) (value == null ? 0 : 1));
            }
            if (isDescending) {
                invert(tag.bytes(), start, tag.length());
            }
        }
    }

    /** Describes the types and directions of the keys. */
    public String signature() {
        return keys.stream()
                .map(key -> key.type() + (key.isDescending() ? " desc" : " asc"))
                .collect(Collectors.joining(", "));
    }

    /** Calls the user's function with an empty order, and returns the order that it builds. */
    public static <T> SortOrder<T> of(UnaryOperator<Order<T>> definition) {
        SortOrder<T> order = (SortOrder<T>) definition.apply(new SortOrder<>(List.of()));
        if (order.keys.isEmpty()) {
            throw new JobDefinitionException("the order has no sort key: return one, as in by -> by.asc(Visit::time)");
        }
        return order;
    }

    @Override
    public <C> Order<T> asc(MapFunction<? super T, ? extends C> key) {
        return with(key, false);
    }

    @Override
    public <C> Order<T> desc(MapFunction<? super T, ? extends C> key) {
        return with(key, true);
    }

    private Order<T> with(MapFunction<?, ?> function, boolean isDescending) {
        Type<Object> type = LazyType.resultOf(function).sorted().type();
        Key key = new Key(
                Erasure.erase(function),
                type.asKey()::encode,
                isDescending,
                FixedLengths.of(type),
                !Signatures.returnsPrimitive(function),
                TypeSignature.of(type));
        return new SortOrder<>(Stream.concat(keys.stream(), Stream.of(key)).toList());
    }

    /** Computes the tag of a record, or of the value of a pair. */
    @Override
    public Utf8 map(Object element) throws Exception {
        Object record = element instanceof Pair pair ? pair.value() : element;
        ByteSink tag = new ByteSink(32);
        for (Key key : keys) {
            key.write(key.function().map(record), tag);
        }
        return Utf8.wrap(tag.bytes(), 0, tag.length());
    }

    private static void invert(byte[] bytes, int from, int to) {
        int i = from;
        for (; i + Long.BYTES <= to; i += Long.BYTES) {
            KeyBytes.putWord(bytes, i, ~KeyBytes.fullWord(bytes, i));
        }
        for (; i < to; i++) {
            bytes[i] = (byte) ~bytes[i];
        }
    }

    /**
     * The shuffle key of a sort. It encodes the tag, then the record, then the length of the tag in four bytes. The
     * record thereby breaks ties, and is still shuffled only once. A decoded key is an array with the record, which
     * equals no other.
     *
     * @param records the type of the records
     */
    public record KeyType(Type<Object> records) implements Type<Object> {

        @Override
        public String name() {
            return "sorted " + records.name();
        }

        @Override
        public void encode(Object element, ByteSink out) {
            TaggedValue tagged = (TaggedValue) element;
            Utf8 tag = tagged.tag();
            out.write(tag.bytes(), tag.offset(), tag.length());
            records.encode(tagged.value(), out);
            for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
                out.write((byte) (tag.length() >>> shift));
            }
        }

        @Override
        public Decoder<Object> decoder() {
            Decoder<Object> decoder = records.decoder();
            return (bytes, offset, length) -> {
                int tag = tagLength(bytes, offset + length);
                return new Object[] {decoder.decode(bytes, offset + tag, length - tag - Integer.BYTES)};
            };
        }

        /** Returns the record in a decoded key. */
        public static Object record(Object key) {
            return ((Object[]) key)[0];
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            int tag = tagLength(bytes, offset + length);
            records.render(bytes, offset + tag, length - tag - Integer.BYTES, out);
        }

        private static int tagLength(byte[] bytes, int end) {
            return ByteBuffer.wrap(bytes).getInt(end - Integer.BYTES);
        }
    }
}
