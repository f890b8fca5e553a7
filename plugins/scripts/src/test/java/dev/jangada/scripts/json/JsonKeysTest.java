package dev.jangada.scripts.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonKeysTest {
    private static Utf8 key(String json) {
        ByteSink key = new ByteSink(16);
        JsonKeys.fromJson(JsonValue.parse(Utf8.of(json)), key);
        return JsonText.view(key);
    }

    private static String json(Utf8 key) {
        ByteSink json = new ByteSink(16);
        JsonKeys.toJson(key, json);
        return JsonText.view(json).toString();
    }

    @Test
    void keysSortByKindAndValueAndComeBackUnchanged() {
        List<String> ascending = List.of(
                "null",
                "false",
                "true",
                "-100000000000000000000001",
                "-10",
                "-9.5",
                "-0.001",
                "0",
                "0.001",
                "1",
                "9",
                "10",
                "10.25",
                "\"\"",
                "\"\\u0000\"",
                "\"\\t\\\"\"",
                "\"a\"",
                "\"é\"",
                "[]",
                "[null]",
                "[1]",
                "[1,\"a\"]",
                "[\"a\",2]",
                "[\"a\\u0000\",1]",
                "[\"ab\"]",
                "[[],[[true]]]");
        List<Utf8> keys = ascending.stream().map(JsonKeysTest::key).toList();
        assertThat(keys).isSorted().doesNotHaveDuplicates();
        assertThat(keys.stream().map(JsonKeysTest::json)).containsExactlyElementsOf(ascending);
    }

    @Test
    void equalValuesAreOneKey() {
        assertThat(Stream.of("1", "1.0", "10e-1", "0.1E+1").map(JsonKeysTest::key))
                .containsOnly(key("1"));
        assertThat(key("-0.0")).isEqualTo(key("0"));
        assertThat(key(" [ \"\\ud83d\\ude00\\/\" , 2 ] ")).isEqualTo(key("[\"😀/\",2]"));
    }

    @Test
    void randomNumbersKeepTheirOrderAndValue() {
        Random random = new Random(1);
        Supplier<BigDecimal> numbers =
                () -> BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(40) - 20);
        for (int i = 0; i < 5_000; i++) {
            BigDecimal first = numbers.get();
            BigDecimal second = numbers.get();
            assertThat(Integer.signum(key(first.toString()).compareTo(key(second.toPlainString()))))
                    .isEqualTo(first.compareTo(second));
            assertThat(new BigDecimal(json(key(first.toString())))).isEqualByComparingTo(first);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{}", "[{\"a\":1}]", "\"\\ud800\"", "1e99999", "NaN", "[1", "[1 2]", "[1,]x", "\"a", "1-2", ""})
    void otherTextIsRefused(String json) {
        assertThatThrownBy(() -> key(json)).isInstanceOf(IllegalArgumentException.class);
    }
}
