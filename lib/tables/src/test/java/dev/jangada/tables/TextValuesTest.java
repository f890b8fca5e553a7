package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code Tsv} and {@link Csv} never read the same text as different values. */
class TextValuesTest {
    record Whole(long value) {}

    record Small(byte value) {}

    record Real(double value) {}

    record Single(float value) {}

    record Flag(boolean value) {}

    record Time(Instant value) {}

    record Local(LocalDateTime value) {}

    record Blob(byte[] value) {}

    static Stream<Arguments> values() {
        return Stream.of(
                Arguments.of("1.0", new Whole(1)),
                Arguments.of("-12.00", new Whole(-12)),
                Arguments.of("2e1", new Whole(20)),
                Arguments.of("9007199254740993.0", new Whole(9_007_199_254_740_993L)),
                Arguments.of("-9223372036854775808.0", new Whole(Long.MIN_VALUE)),
                Arguments.of("127.0", new Small((byte) 127)),
                Arguments.of("-inf", new Real(Double.NEGATIVE_INFINITY)),
                Arguments.of("nan", new Single(Float.NaN)),
                Arguments.of("T", new Flag(true)),
                Arguments.of("0", new Flag(false)),
                Arguments.of("1970-01-01 01:00:00+01", new Time(Instant.EPOCH)),
                Arguments.of(Instant.MAX.toString(), new Time(Instant.MAX)),
                Arguments.of("2026-01-31 23:59", new Local(LocalDateTime.of(2026, 1, 31, 23, 59))));
    }

    @ParameterizedTest
    @MethodSource("values")
    void bothReadTheSameValue(String text, Record expected) throws IOException {
        assertThat(tsv(expected.getClass(), text)).isEqualTo(expected);
        assertThat(csv(expected.getClass(), text)).isEqualTo(expected);
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                Arguments.of("1.5", Whole.class, "is not a whole number"),
                Arguments.of("1.0.0", Whole.class, "is not a whole number"),
                Arguments.of("1e999999999", Whole.class, "is not a whole number"),
                Arguments.of("9223372036854775808.0", Whole.class, "is beyond the range of a long"),
                Arguments.of("128.0", Small.class, "is beyond the range of a byte"),
                Arguments.of("1e999", Real.class, "is too large for a double"),
                Arguments.of("1d", Real.class, "is not a number"),
                Arguments.of("maybe", Flag.class, "is neither true nor false"),
                Arguments.of("2026-01-31T23:59:59", Time.class, "has no time zone"));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void bothRefuseForTheSameReason(String text, Class<? extends Record> record, String reason) {
        assertThatThrownBy(() -> tsv(record, text)).hasMessageContaining(reason);
        assertThatThrownBy(() -> csv(record, text)).hasMessageContaining(reason);
    }

    @Test
    void csvDecodesBytesOnlyIfTheirNotationIsDeclared() throws IOException {
        assertThat(tsv(Blob.class, "abcd").value()).containsExactly('a', 'b', 'c', 'd');
        assertThatThrownBy(() -> csv(Blob.class, "abcd")).hasMessageContainingAll("'value'", "base64()", "Utf8");
        assertThat(TableFiles.read(Csv.of(Blob.class).columns().base64(), "abcd")
                        .get(0)
                        .value())
                .containsExactly(0x69, 0xb7, 0x1d);
    }

    private static <R extends Record> R tsv(Class<R> record, String text) {
        return Type.record(record).parse(Utf8.of(text));
    }

    private static <R extends Record> R csv(Class<R> record, String text) throws IOException {
        return TableFiles.read(Csv.of(record).columns(), text).get(0);
    }
}
