package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.io.NumberOutput;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.testsupport.Slow;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Text has the same digits as tables, which Jackson writes as Java 19 does, on every version of Java. */
@Slow
class DigitsSimTest {
    private static final long SEED = Long.getLong("digits.seed", 55);
    private static final int ROUNDS = Integer.getInteger("digits.rounds", 20_000);

    @Test
    void digitsDoNotDependOnTheVersionOfJava() {
        System.out.println("DigitsSimTest: -Ddigits.seed=" + SEED);
        for (int exponent = -1074; exponent <= 1024; exponent++) {
            check(Math.scalb(1.0, exponent));
            check(Math.nextDown(Math.scalb(1.0, exponent)));
            check(Double.parseDouble("2e" + exponent / 3));
            check(exponent * Double.MIN_VALUE);
            check(exponent * Float.MIN_VALUE);
        }
        SplittableRandom random = new SplittableRandom(SEED);
        for (int i = 0; i < ROUNDS; i++) {
            check(Double.longBitsToDouble(random.nextLong()));
            check(Math.scalb(random.nextDouble(), random.nextInt(-130, 130)));
            check(Math.scalb((double) random.nextInt(1 << random.nextInt(30)), random.nextInt(-90, 60)));
            check(Double.parseDouble(random.nextInt(100_000) + "e" + random.nextInt(-30, 30)));
        }
    }

    private static void check(double value) {
        if (value != 0) { // The encoding has one zero.
            assertThat(rendered(Type.DOUBLE, value)).isEqualTo(NumberOutput.toString(value, true));
        }
        if ((float) value != 0) {
            assertThat(rendered(Type.of(Float.class), (float) value))
                    .isEqualTo(NumberOutput.toString((float) value, true));
        }
    }

    private static <T> String rendered(Type<T> type, T value) {
        ByteSink encoded = new ByteSink(32);
        type.encode(value, encoded);
        ByteSink text = new ByteSink(32);
        type.render(encoded.bytes(), 0, encoded.length(), text);
        return new String(text.bytes(), 0, text.length(), StandardCharsets.UTF_8);
    }
}
