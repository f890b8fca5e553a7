package dev.jangada.api.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The encodings of decimals, dates, times, UUIDs and narrow numbers keep their values and their order. */
class TableTypesTest {

    record Wrapped(BigDecimal first, String second) {}

    private static <T> void assertAscending(Class<T> type, List<T> values) {
        Type<T> codec = Type.of(type);
        for (int i = 0; i < values.size(); i++) {
            Utf8 encoded = Encoding.encode(codec, values.get(i));
            assertThat(Encoding.decoder(codec).apply(encoded)).isEqualTo(values.get(i));
            if (i > 0) {
                assertThat(Encoding.encode(codec, values.get(i - 1))).isLessThan(encoded);
            }
            ByteSink text = new ByteSink(16);
            codec.render(encoded.bytes(), encoded.offset(), encoded.length(), text);
            assertThat(((Schema.Primitive) Schema.of(codec)).parseValue(Utf8.wrap(text.bytes(), 0, text.length())))
                    .isEqualTo(values.get(i));
        }
    }

    @Test
    void eachTypeIsOrderedAndHasATextForm() {
        assertAscending(Byte.class, List.of(Byte.MIN_VALUE, (byte) 0, Byte.MAX_VALUE));
        assertAscending(Short.class, List.of(Short.MIN_VALUE, (short) 0, Short.MAX_VALUE));
        assertAscending(
                Float.class, List.of(Float.NEGATIVE_INFINITY, -0.1f, 0f, Float.MIN_VALUE, Float.MAX_VALUE, Float.NaN));
        assertAscending(LocalDate.class, List.of(LocalDate.MIN, LocalDate.of(1, 1, 1), LocalDate.EPOCH, LocalDate.MAX));
        assertAscending(LocalTime.class, List.of(LocalTime.MIN, LocalTime.NOON, LocalTime.MAX));
        assertAscending(
                LocalDateTime.class, List.of(LocalDateTime.MIN, LocalDate.EPOCH.atStartOfDay(), LocalDateTime.MAX));
        assertAscending(UUID.class, List.of(new UUID(0, 0), new UUID(0, -1), new UUID(1, 0), new UUID(-1, 0)));
    }

    @Test
    void decimalsKeepTheirScaleAndTheirKeysCompareAsNumbers() {
        Random random = new Random(1);
        Supplier<BigDecimal> numbers = () -> new BigDecimal(
                        new BigInteger(random.nextInt(random.nextBoolean() ? 8 : 140), random), random.nextInt(12) - 3)
                .multiply(List.of(BigDecimal.ONE, new BigDecimal("-1"), new BigDecimal("1.00"), new BigDecimal("-10"))
                        .get(random.nextInt(4)));
        Type<Wrapped> type = Type.record(Wrapped.class);
        for (int i = 0; i < 20_000; i++) {
            Wrapped a = new Wrapped(numbers.get(), "b");
            Wrapped b = new Wrapped(numbers.get(), "a");
            assertThat(Encoding.decoder(type).apply(Encoding.encode(type, a))).isEqualTo(a);
            assertThat(Schema.Primitive.DECIMAL.parseValue(Utf8.of(a.first().toString())))
                    .isEqualTo(a.first());
            Utf8 key = Encoding.encode(type.asKey(), a);
            assertThat(Encoding.decoder(type).apply(key).first()).isEqualByComparingTo(a.first());
            assertThat(key.compareTo(Encoding.encode(type.asKey(), b)) > 0)
                    .isEqualTo(a.first().compareTo(b.first()) >= 0);
        }
    }

    @Test
    void textThatWouldLoseSomethingIsRefused() {
        Map.of(
                        Schema.Primitive.BYTE,
                        "128",
                        Schema.Primitive.FLOAT,
                        "1e39",
                        Schema.Primitive.DECIMAL,
                        "1e999999999",
                        Schema.Primitive.DATE,
                        "2026-02-30",
                        Schema.Primitive.UUID,
                        "1-1-1-1-1")
                .forEach((kind, text) -> assertThatThrownBy(() -> kind.parseValue(Utf8.of(text)))
                        .isInstanceOf(IllegalArgumentException.class));
    }
}
