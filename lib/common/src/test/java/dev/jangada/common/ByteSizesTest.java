package dev.jangada.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ByteSizesTest {
    @ParameterizedTest
    @CsvSource({"7, 7", "7B, 7", "2kB, 2000", "2k, 2048", "256MiB, 268435456", "3 gb, 3000000000", "1T, 1099511627776"})
    void unitsAreDecimalOrBinary(String text, long bytes) {
        assertThat(ByteSizes.parse("--size", text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "1.5GB", "MB", "1iB", "9999999TiB"})
    void otherTextIsRefused(String text) {
        assertThatThrownBy(() -> ByteSizes.parse("--size", text)).hasMessageContainingAll("--size", "256MiB");
    }
}
