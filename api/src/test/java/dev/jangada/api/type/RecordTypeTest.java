package dev.jangada.api.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that records round-trip, that their encodings preserve order, and that unsupported records are rejected. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecordTypeTest {
    private static final long SEED = 4711;
    private static final int PAIRS = 20_000;

    @SuppressWarnings("ArrayRecordComponent") // Array components are under test.
    private record All(String text, byte[] bytes, long number, int small, double real, boolean flag, Utf8 rest) {}

    private record Visit(String user, long time) {}

    private static final RecordType<All> ALL = Type.record(All.class);
    private static final Comparator<All> ORDER = Comparator.comparing(
                    (All all) -> all.text().getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned)
            .thenComparing(All::bytes, Arrays::compareUnsigned)
            .thenComparing(All::number)
            .thenComparing(All::small)
            .thenComparing(All::real, Double::compare)
            .thenComparing(All::flag)
            .thenComparing(All::rest);

    private static <T> byte[] encoded(Type<T> type, T value) {
        ByteSink sink = new ByteSink(16);
        type.encode(value, sink);
        return Arrays.copyOf(sink.bytes(), sink.length());
    }

    /**
     * Returns short texts over a small alphabet, so that common prefixes and the bytes 0x00, 0x01 and 0xFF are
     * frequent.
     */
    private static byte[] bytes(Random random) {
        byte[] alphabet = {0, 1, 2, 'a', (byte) 0xfe, (byte) 0xff};
        byte[] bytes = new byte[random.nextInt(4)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = alphabet[random.nextInt(alphabet.length)];
        }
        return bytes;
    }

    private static String text(Random random) {
        char[] alphabet = {0, 1, 'a', '\u00ff', '\u20ac'};
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(4); i > 0; i--) {
            text.append(alphabet[random.nextInt(alphabet.length)]);
        }
        return text.toString();
    }

    private static All random(Random random) {
        long[] numbers = {Long.MIN_VALUE, -1, 0, 1, Long.MAX_VALUE};
        double[] reals = {Double.NEGATIVE_INFINITY, -1.5, 0.0, 1e300, Double.NaN};
        return new All(
                text(random),
                bytes(random),
                numbers[random.nextInt(numbers.length)],
                random.nextInt(3) - 1,
                reals[random.nextInt(reals.length)],
                random.nextBoolean(),
                Utf8.wrap(bytes(random)));
    }

    @Test
    void encodingsCompareAsComponentsDo() {
        System.out.println("RecordTypeTest seed " + SEED);
        Random random = new Random(SEED);
        for (int i = 0; i < PAIRS; i++) {
            All a = random(random);
            All b = random(random);
            assertThat(Integer.signum(Arrays.compareUnsigned(encoded(ALL, a), encoded(ALL, b))))
                    .as("%s and %s", a, b)
                    .isEqualTo(Integer.signum(ORDER.compare(a, b)));
        }
    }

    /** Named data sets store these encodings, and workers of two versions exchange them during an upgrade. */
    @Test
    void encodingsAreStable() {
        All all = new All("a\0", new byte[] {1}, -1, 1, -2.0, true, Utf8.of("b\0"));
        assertThat(HexFormat.of().formatHex(encoded(ALL, all)))
                .isEqualTo("016100010000" + "01010000" + "7fffffffffffffff" + "8000000000000001" + "3fffffffffffffff"
                        + "01" + "016200");
        record New(Kind kind, Instant time, Optional<Visit> visit, List<String> tags, Map<Integer, Boolean> flags) {}
        New nested = new New(
                Kind.B, Instant.ofEpochSecond(-1, 256), Optional.of(new Visit("u", 0)), List.of("t"), Map.of(1, true));
        assertThat(HexFormat.of().formatHex(encoded(Type.record(New.class), nested)))
                .isEqualTo("010001" + "017fffffffffffffff00000100" + "01" + "01750000" + "8000000000000000"
                        + "0111740000" + "03" + "0111" + "018000000000000001" + "0101" + "08");
    }

    private enum Kind {
        A,
        B
    }

    @Test
    void recordsSurviveEncoding() {
        Random random = new Random(SEED);
        Type.Decoder<All> decoder = ALL.decoder();
        for (int i = 0; i < PAIRS; i++) {
            All all = random(random);
            byte[] encoded = encoded(ALL, all);
            assertThat(ORDER.compare(decoder.decode(encoded, 0, encoded.length), all))
                    .isZero();
        }
    }

    @Test
    void aRecordIsShownWithTabs() {
        Type<Visit> visits = Type.record(Visit.class);
        byte[] encoded = encoded(visits, new Visit("zoe", -7));
        ByteSink shown = new ByteSink(16);
        visits.render(encoded, 0, encoded.length, shown);
        assertThat(Utf8.wrap(shown.bytes(), 0, shown.length())).hasToString("zoe\t-7");
        assertThat(visits.name()).isEqualTo("Visit(String user, long time)");
    }

    private record Odd(String name, List<Thread> threads) {}

    private static final class Cached {
        @SuppressWarnings("UnusedVariable") // It is under test.
        private transient int hash;
    }

    private record Holder(Optional<Cached> cached) {}

    @SuppressWarnings("ClassCanBeStatic") // It is under test.
    private final class Inner {
        @Override
        public String toString() {
            return RecordTypeTest.this.toString();
        }
    }

    static Stream<Arguments> unsupportedRecords() {
        return Stream.of(
                Arguments.of(Odd.class, "component threads of record", "job.type(Thread.class, String.class,"),
                Arguments.of(Holder.class, "component cached", "whose transient field hash would be lost"),
                Arguments.of(Inner.class, "Inner", "unless you make it static"));
    }

    @ParameterizedTest
    @MethodSource("unsupportedRecords")
    void unsupportedComponentsAreNamed(Class<?> record, String component, String reason) {
        assertThatThrownBy(() -> Type.record(record))
                .isInstanceOf(JobDefinitionException.class)
                .hasMessageContainingAll(component, reason);
    }

    private record Tagged(Visit visit, List<String> tags, Map<String, Long> counts) {}

    @Test
    void nullSurvivesAtEveryDepthAndSortsFirst() {
        Map<String, Long> counts = new HashMap<>();
        counts.put("a", nothing());
        Type<Tagged> type = Type.record(Tagged.class);
        byte[] previous = {};
        for (Tagged each : List.of(
                new Tagged(nothing(), nothing(), nothing()),
                new Tagged(new Visit(nothing(), 1), List.of(), Map.of()),
                new Tagged(new Visit("", 1), Arrays.asList(nothing(), "a"), Map.of()),
                new Tagged(new Visit("", 1), List.of(""), counts))) {
            byte[] bytes = encoded(type, each);
            assertThat(type.decoder().decode(bytes, 0, bytes.length)).isEqualTo(each);
            assertThat(Arrays.compareUnsigned(previous, bytes)).isNegative();
            previous = bytes;
        }
    }

    private record Counts(Map<Double, Long> counts) {}

    @Test
    void equalMapsAreEqualKeys() {
        Map<Double, Long> counts = new LinkedHashMap<>();
        counts.put(2.0, 1L);
        counts.put(0.0, 2L);
        Type<Counts> type = Type.record(Counts.class).asKey();
        assertThat(encoded(type, new Counts(counts))).isEqualTo(encoded(type, new Counts(new TreeMap<>(counts))));
    }

    @SuppressWarnings({"NullAway", "TypeParameterUnusedInFormals"})
    private static <T> T nothing() {
        return null;
    }

    @Test
    void numberBeyondTheRangeOfAnIntIsRejected() {
        record Small(int number) {}
        byte[] large = encoded(Type.LONG, Integer.MAX_VALUE + 1L);
        assertThatThrownBy(() -> Type.record(Small.class).decoder().decode(large, 0, large.length))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("2147483648 is beyond the range of an int");
    }

    @Test
    void damagedBytesAreRefused() {
        Type.Decoder<Visit> decoder = Type.record(Visit.class).decoder();
        byte[] whole = encoded(Type.record(Visit.class), new Visit("zoe", 1));
        for (int length = 0; length < whole.length; length++) {
            int cut = length;
            assertThatThrownBy(() -> decoder.decode(whole, 0, cut))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("is truncated");
        }
    }
}
