package dev.jangada.api.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class TypeTest {

    private static <T> byte[] encode(Type<T> type, T value) {
        ByteSink sink = new ByteSink(0);
        type.encode(value, sink);
        return Arrays.copyOf(sink.bytes(), sink.length());
    }

    private static <T> String render(Type<T> type, T value) {
        byte[] encoded = encode(type, value);
        ByteSink sink = new ByteSink(0);
        type.render(encoded, 0, encoded.length, sink);
        return new String(sink.bytes(), 0, sink.length(), StandardCharsets.UTF_8);
    }

    private static <T> void assertOrderedAndReversible(Type<T> type, List<T> ascending) {
        for (int i = 0; i < ascending.size(); i++) {
            byte[] a = encode(type, ascending.get(i));
            assertThat(type.decoder().decode(a, 0, a.length)).isEqualTo(ascending.get(i));
            for (int j = 0; j < ascending.size(); j++) {
                byte[] b = encode(type, ascending.get(j));
                assertThat(Integer.signum(Arrays.compareUnsigned(a, b)))
                        .as("%s: %s against %s", type.name(), ascending.get(i), ascending.get(j))
                        .isEqualTo(Integer.compare(i, j));
            }
        }
    }

    @Test
    void encodingsKeepTheOrderOfValues() {
        assertOrderedAndReversible(Type.LONG, List.of(Long.MIN_VALUE, -256L, -1L, 0L, 1L, 255L, 256L, Long.MAX_VALUE));
        assertOrderedAndReversible(
                Type.DOUBLE,
                List.of(
                        Double.NEGATIVE_INFINITY,
                        -1e300,
                        -1.5,
                        0.0,
                        1e-300,
                        2.0,
                        Double.POSITIVE_INFINITY,
                        Double.NaN));
        assertOrderedAndReversible(Type.STRING, List.of("", "a", "a\u0000", "aa", "b", "é", "€", "😀"));
        assertOrderedAndReversible(Type.TEXT, List.of(Utf8.of(""), Utf8.of("a"), Utf8.of("b"), Utf8.of("é")));
    }

    private static <T> void assertAnyTwoCompare(Type<T> type, Supplier<T> values, Comparator<T> order) {
        T before = values.get();
        for (int i = 0; i < 20_000; i++) {
            T value = values.get();
            byte[] encoded = encode(type, value);
            assertThat(type.decoder().decode(encoded, 0, encoded.length)).isEqualTo(value);
            assertThat(Integer.signum(Arrays.compareUnsigned(encode(type, before), encoded)))
                    .as("%s: %s against %s", type.name(), before, value)
                    .isEqualTo(Integer.signum(order.compare(before, value)));
            before = value;
        }
    }

    @Test
    void encodingsOfRandomValuesKeepTheirOrder() {
        Random random = new Random(2026);
        // The shift produces numbers of all magnitudes.
        Supplier<Long> numbers = () -> random.nextLong() >> random.nextInt(Long.SIZE);
        assertAnyTwoCompare(Type.LONG, numbers, Comparator.naturalOrder());
        assertAnyTwoCompare(
                Type.DOUBLE, () -> Double.longBitsToDouble(random.nextLong()), Comparator.<Double>naturalOrder());
        assertAnyTwoCompare(Type.DOUBLE, () -> (double) numbers.get() / 8, Comparator.<Double>naturalOrder());
        Supplier<String> texts = () -> random.ints(random.nextInt(4), 0, Character.MAX_CODE_POINT + 1)
                .map(point -> point >> random.nextInt(20))
                .filter(point -> point < Character.MIN_SURROGATE || point > Character.MAX_SURROGATE)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        // UTF-8 sorts by code point, but String.compareTo sorts by UTF-16 unit.
        assertAnyTwoCompare(
                Type.STRING,
                texts,
                (a, b) ->
                        Arrays.compare(a.codePoints().toArray(), b.codePoints().toArray()));
    }

    @Test
    void bytesComeBackAsACopy() {
        byte[] value = {0, -1, 7};
        assertThat(encode(Type.BYTES, value)).isEqualTo(value);
        assertThat(Type.BYTES.decoder().decode(value, 1, 2)).isEqualTo(new byte[] {-1, 7});
    }

    @Test
    void rendersValuesAsText() {
        for (long number : new long[] {
            0,
            9,
            10,
            -1,
            12345,
            999_999_999_999_999_999L,
            1_000_000_000_000_000_000L,
            Long.MAX_VALUE,
            Long.MIN_VALUE,
            -Long.MAX_VALUE
        }) {
            assertThat(render(Type.LONG, number)).isEqualTo(Long.toString(number));
        }
        assertThat(render(Type.DOUBLE, -2.5)).isEqualTo("-2.5");
        assertThat(render(Type.STRING, "größe")).isEqualTo("größe");
        assertThat(render(Type.TEXT, Utf8.of("x"))).isEqualTo("x");
    }

    @Test
    void aDecodedTextStaysWhenTheNextIsDecoded() {
        Type.Decoder<Utf8> decoder = Type.TEXT.decoder();
        byte[] bytes = {'a', 'b'};
        Utf8 first = decoder.decode(bytes, 0, 1);
        assertThat(decoder.decode(bytes, 1, 1)).hasToString("b");
        assertThat(first).hasToString("a");
    }

    private enum Color {
        RED,
        GREEN {}
    }

    private record Point(int x, int y) {}

    @Test
    void classesHaveTypes() {
        assertThat(Type.of(Long.class)).isSameAs(Type.LONG);
        assertThat(Type.of(long.class)).isSameAs(Type.LONG);
        assertThat(Type.of(Double.class)).isSameAs(Type.DOUBLE);
        assertThat(Type.of(String.class)).isSameAs(Type.STRING);
        assertThat(Type.of(Utf8.class)).isSameAs(Type.TEXT);
        assertThat(Type.of(byte[].class)).isSameAs(Type.BYTES);
        assertOrderedAndReversible(Type.of(Integer.class), List.of(Integer.MIN_VALUE, -1, 0, 1, Integer.MAX_VALUE));
        assertOrderedAndReversible(Type.of(Boolean.class), List.of(false, true));
        assertOrderedAndReversible(Type.of(Color.class), List.of(Color.RED, Color.GREEN));
        assertOrderedAndReversible(Type.of(Point.class), List.of(new Point(1, 2), new Point(1, 3), new Point(2, 0)));
        assertOrderedAndReversible(
                Type.of(Instant.class),
                List.of(
                        Instant.MIN,
                        Instant.ofEpochSecond(-1, 999_999_999),
                        Instant.EPOCH,
                        Instant.ofEpochSecond(0, 1),
                        Instant.ofEpochSecond(0, 256),
                        Instant.MAX));
        assertThat(render(Type.of(Color.class), Color.GREEN)).isEqualTo("GREEN");
        assertThat(render(Type.of(Instant.class), Instant.EPOCH)).isEqualTo("1970-01-01T00:00:00Z");
    }

    @Test
    void unsupportedClassesAreRejected() {
        for (Class<?> other : List.of(Thread.class, Random.class)) {
            assertThatExceptionOfType(JobDefinitionException.class)
                    .isThrownBy(() -> Type.of(other))
                    .withMessageContaining("job.type(" + other.getSimpleName() + ".class, ");
        }
    }

    @Test
    void numbersCanBeEmittedAsInts() {
        ByteSink sink = new ByteSink(0);
        Type<Integer> type = Type.of(Integer.class);
        type.encodeLong(7, sink);
        assertThat(type.decoder().decode(sink.bytes(), 0, sink.length())).isEqualTo(7);
        assertThatExceptionOfType(IllegalArgumentException.class)
                .isThrownBy(() -> type.encodeLong(1L << 31, sink))
                .withMessage("2147483648 is beyond the range of an int");
    }

    /** Both zeros are the same key, which matches the == operator. */
    @Test
    void bothZerosAreEncodedAlikeAndSoAreAllNaNs() {
        assertThat(encode(Type.DOUBLE.asKey(), -0.0)).isEqualTo(encode(Type.DOUBLE, 0.0));
        assertThat(render(Type.DOUBLE, -0.0)).isEqualTo("-0.0");
        assertThat(encode(Type.DOUBLE, Double.longBitsToDouble(0xfff8000000000001L)))
                .isEqualTo(encode(Type.DOUBLE, Double.NaN));
    }
}
