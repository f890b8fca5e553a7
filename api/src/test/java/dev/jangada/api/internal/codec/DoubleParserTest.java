package dev.jangada.api.internal.codec;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema;
import dev.jangada.testsupport.Slow;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DoubleParserTest {
    private static final long SEED = 2021;

    private static double read(String text) {
        byte[] bytes = ("x" + text + "x").getBytes(US_ASCII);
        return DoubleParser.parse(bytes, 1, text.length());
    }

    private static int check(String text) {
        double read = read(text);
        if (Double.isNaN(read)) {
            return 0;
        }
        assertThat(Double.doubleToRawLongBits(read))
                .as(text)
                .isEqualTo(Double.doubleToRawLongBits(Double.parseDouble(text)));
        return 1;
    }

    @Test
    @Slow
    void numbersAreRoundedAsTheJdkDoes() {
        Random random = new Random(SEED);
        int read = 0;
        int all = 300_000;
        for (int i = 0; i < all; i++) {
            double number = random.nextDouble() * Math.pow(10, random.nextInt(12) - 5);
            long digits = random.nextLong() >>> random.nextInt(64);
            read += check(String.valueOf(random.nextBoolean() ? number : -number));
            read += check(digits + "e" + (random.nextInt(48) - 26));
            // Numbers at or near the midpoint between two doubles.
            long half = (1L << 53) + 1 + 2L * random.nextInt(1 << 30);
            int more = random.nextInt(10);
            read += check((half << more) + random.nextInt(3) - 1 + ".0");
            read += check(half + "." + "5".repeat(random.nextInt(3)) + random.nextInt(10));
        }
        assertThat(read).as("read at once").isGreaterThan(3 * all);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0",
                "-0",
                "-0.0",
                "+1",
                "1.",
                ".5",
                "007",
                "1e5",
                "1E-5",
                "123456789012345678",
                "9999999999999999999",
                "0.1",
                "9007199254740993",
                "9007199254740992.5",
                "1e22",
                "1e23",
                "0.000000000000000000000000000001"
            })
    void parsesCommonFormsLikeTheJdk(String text) {
        check(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                ".",
                "-.",
                "e5",
                "1e",
                "1e+",
                "1e5x",
                "1 ",
                " 1",
                "1f",
                "0x1",
                "NaN",
                "Infinity",
                "1.2.3",
                "1,5"
            })
    void leavesOtherFormsToTheJdk(String text) {
        assertThat(read(text)).isNaN();
    }

    private static double column(String text) {
        return (Double) Schema.Primitive.DOUBLE.parseValue(Utf8.of(text));
    }

    @Test
    void digitsThatOverflowALongAreNeverTruncated() {
        for (int bits = 60; bits <= 130; bits++) {
            for (int offset = -1; offset <= 1; offset++) {
                BigInteger digits = BigInteger.ONE.shiftLeft(bits).add(BigInteger.valueOf(offset));
                for (int scale = 0; scale <= 25; scale++) {
                    String text = new BigDecimal(digits, scale).toPlainString();
                    // A whole number that a double would round is refused, unless it has an exponent.
                    assertThat(column(scale == 0 ? text + "e0" : text)).as(text).isEqualTo(Double.parseDouble(text));
                    assertThat(read(text)).as(text).isIn(Double.NaN, Double.parseDouble(text));
                    assertThat(Schema.Primitive.DECIMAL.parseValue(Utf8.of(text)))
                            .isEqualTo(new BigDecimal(text));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1d", "2f", "0x1p3", "1e999", " 1", "1 ", "", ".", "e5"})
    void invalidColumnsAreRejected(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> column(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Infinity", "NaN", "4.9E-324", "+.5e300", "1.", "0.12345678901234567890123"})
    void columnsThatJavaWritesAreParsed(String text) {
        assertThat(Double.valueOf(column(text))).isEqualTo(Double.valueOf(text));
    }
}
